package io.kvorum.transport.grpc;

import io.kvorum.spi.client.ClientTransportFactory;

final class GrpcDirectContractTest extends GrpcContractTest {
    @Override
    protected ClientTransportFactory factory() {
        return Stack.DIRECT.factory();
    }
}
