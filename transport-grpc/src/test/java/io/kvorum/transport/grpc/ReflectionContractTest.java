package io.kvorum.transport.grpc;

import io.kvorum.spi.client.ClientTransportFactory;
import io.kvorum.spi.config.Config;

/** With reflection, gRPC's own server carries the calls. */
class ReflectionContractTest extends GrpcContractTest {

    @Override
    protected Config config(ClientTransportFactory factory, int port) {
        return Config.builder(GrpcSettings.KEYS)
                .set(GrpcSettings.REFLECTION, true)
                .build();
    }
}
