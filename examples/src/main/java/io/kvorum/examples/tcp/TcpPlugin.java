package io.kvorum.examples.tcp;

import io.kvorum.spi.KvorumPlugin;
import io.kvorum.spi.SpiVersion;
import io.kvorum.spi.config.Config;
import io.kvorum.spi.peer.PeerContext;
import io.kvorum.spi.peer.PeerTransport;
import io.kvorum.spi.peer.PeerTransportFactory;
import java.util.List;

/** Provides a peer transport over TCP, with TLS for {@code https} URLs. */
// region plugin
public final class TcpPlugin implements KvorumPlugin, PeerTransportFactory {
    @Override
    public String name() {
        return "tcp";
    }

    @Override
    public int spiVersion() {
        return SpiVersion.CURRENT;
    }

    @Override
    public List<PeerTransportFactory> peerTransportFactories() {
        return List.of(this);
    }

    @Override
    public PeerTransport create(Config config, PeerContext context) {
        return new TcpTransport(context);
    }
}
// endregion
