package io.kvorum.transport.grpc;

import io.kvorum.spi.client.ClientTransportFactory;
import org.junit.jupiter.api.Tag;

@Tag("slow")
final class GrpcDirectContractTest extends GrpcContractTest {
    @Override
    protected ClientTransportFactory factory() {
        return Stack.DIRECT.factory();
    }
}
