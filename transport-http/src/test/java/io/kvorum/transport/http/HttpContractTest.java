package io.kvorum.transport.http;

import io.kvorum.spi.client.ClientTransportFactory;
import io.kvorum.tck.client.ClientTransportContract;
import io.kvorum.tck.client.TransportClient;
import java.net.URI;
import org.junit.jupiter.api.Tag;

@Tag("slow")
class HttpContractTest extends ClientTransportContract {
    @Override
    protected ClientTransportFactory factory() {
        return new HttpTransportFactory();
    }

    @Override
    protected TransportClient connect(URI url) {
        return new HttpTransportClient(url);
    }
}
