package io.kvorum.docs.examples;

// region page
import io.kvorum.spi.client.ClientTransportFactory;
import io.kvorum.spi.config.Config;
import io.kvorum.tck.client.ClientTransportContract;
import io.kvorum.tck.client.TransportClient;
import java.io.IOException;
import java.net.URI;

final class LineContractTest extends ClientTransportContract {
    @Override
    protected ClientTransportFactory factory() {
        return new LinePlugin.Factory();
    }

    /** Needed only if the transport listens on its own port. */
    @Override
    protected Config config(ClientTransportFactory factory, int port) {
        return Config.builder(factory.configKeys())
                .set(LinePlugin.PORT, (long) port)
                .build();
    }

    @Override
    protected TransportClient connect(URI url) throws IOException {
        return new LineClient(url);
    }
}
// endregion
