package io.kvorum.transport.grpc;

import io.kvorum.spi.client.ClientTransportFactory;
import io.kvorum.spi.config.Config;
import io.kvorum.tck.client.TransportClient;
import java.net.URI;
import org.junit.jupiter.api.Assumptions;

/** With reflection, gRPC's own server carries the calls. */
class ReflectionContractTest extends GrpcContractTest {

    @Override
    protected Config config(ClientTransportFactory factory, int port) {
        return Config.builder(GrpcSettings.KEYS)
                .set(GrpcSettings.REFLECTION, true)
                .build();
    }

    @Override
    protected TransportClient connect(URI url) {
        return new GrpcTransportClient(url) {
            @Override
            public void addWatcher(String key) {
                Assumptions.abort("with grpc-java, streams are bounded by the memory budget instead of being paused");
            }
        };
    }
}
