package io.kvorum.transport.netty;

import io.kvorum.spi.client.ClientCall;
import io.kvorum.spi.runtime.MemoryBudget;
import io.netty.channel.Channel;
import io.netty.util.NetUtil;
import java.net.InetSocketAddress;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;

/** A call or stream that a handler has started, with the identity of its client. */
final class HandlerCall extends ClientCall {
    private final List<X509Certificate> certificates;
    private final Optional<String> token;

    HandlerCall(MemoryBudget budget, Channel channel, List<X509Certificate> certificates, Optional<String> token) {
        super(budget, NetUtil.toSocketAddressString((InetSocketAddress) channel.remoteAddress()), channel.eventLoop());
        this.certificates = certificates;
        this.token = token;
    }

    @Override
    public List<X509Certificate> certificateChain() {
        return certificates;
    }

    @Override
    public Optional<String> token() {
        return token;
    }
}
