package io.kvorum.examples.dns;

import io.kvorum.api.error.KvorumException;
import io.kvorum.api.error.StatusCode;
import io.kvorum.spi.client.ClientTransportFactory;
import io.kvorum.spi.config.Config;
import io.kvorum.tck.client.ClientTransportContract;
import io.kvorum.tck.client.TransportClient;
import java.io.IOException;
import java.net.URI;
import org.junit.jupiter.api.Tag;

@Tag("slow")
class DnsUdpContractTest extends ClientTransportContract {
    @Override
    protected ClientTransportFactory factory() {
        return new DnsPlugin();
    }

    @Override
    protected Config config(ClientTransportFactory factory, int port) {
        return Config.builder(factory.configKeys())
                .parse(DnsPlugin.URLS, "dns://127.0.0.1:" + port)
                .build();
    }

    @Override
    protected TransportClient connect(URI url) throws IOException {
        return new DnsClient(url, hasConnections());
    }

    /** An error has only a response code. */
    @Override
    protected KvorumException told(KvorumException error) {
        return KvorumException.withText(
                StatusCode.UNKNOWN, error.status() == StatusCode.PERMISSION_DENIED ? "REFUSED" : "SERVFAIL");
    }

    @Override
    protected boolean hasPut() {
        return false;
    }

    @Override
    protected boolean hasStreams() {
        return false;
    }

    @Override
    protected boolean hasConnections() {
        return false;
    }

    @Override
    protected int valueBytesMax() {
        return DnsRecords.VALUE_BYTES_MAX;
    }
}
