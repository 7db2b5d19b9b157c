package io.kvorum.examples.dns;

import io.kvorum.spi.KvorumPlugin;
import io.kvorum.spi.SpiVersion;
import io.kvorum.spi.client.ClientTransport;
import io.kvorum.spi.client.ClientTransportContext;
import io.kvorum.spi.client.ClientTransportFactory;
import io.kvorum.spi.client.ListenUrls;
import io.kvorum.spi.config.Config;
import io.kvorum.spi.config.ConfigKey;
import java.util.List;

// region page
/** Provides a read-only DNS transport on UDP and TCP. */
public final class DnsPlugin implements KvorumPlugin, ClientTransportFactory {
    static final ConfigKey<ListenUrls> URLS = ListenUrls.datagramSetting("urls", "dns", 1053);

    @Override
    public String name() {
        return "dns";
    }

    @Override
    public int spiVersion() {
        return SpiVersion.CURRENT;
    }

    @Override
    public List<ClientTransportFactory> clientTransportFactories() {
        return List.of(this);
    }

    @Override
    public List<ConfigKey<?>> configKeys() {
        return List.of(URLS);
    }

    @Override
    public ClientTransport create(Config config, ClientTransportContext context) {
        return ClientTransport.both(
                context.listenForDatagrams(config.get(URLS), datagram -> new DnsHandler(datagram, false)),
                context.listen(config.get(URLS), connection -> new DnsHandler(connection, true)));
    }
}
// endregion
