package io.kvorum.tck.client;

import io.kvorum.spi.client.ClientTransport;
import io.kvorum.spi.client.ClientTransportContext;
import io.kvorum.spi.client.ClientTransportFactory;
import io.kvorum.spi.config.Config;
import java.io.IOException;
import java.net.URI;

class InProcessContractTest extends ClientTransportContract {
    /** Makes right transports. */
    static final class Factory implements ClientTransportFactory {
        @Override
        public String name() {
            return "in-process";
        }

        @Override
        public ClientTransport create(Config config, ClientTransportContext context) {
            return new InProcessTransport(context);
        }
    }

    @Override
    protected ClientTransportFactory factory() {
        return new Factory();
    }

    @Override
    protected TransportClient connect(URI url) throws IOException {
        return InProcessTransport.connect(url);
    }
}
