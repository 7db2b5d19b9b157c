package io.kvorum.server.peers;

import io.kvorum.formats.ServerUrl;
import io.kvorum.spi.Bytes;
import io.kvorum.spi.ComponentException;
import io.kvorum.spi.MemberId;
import io.kvorum.spi.consensus.Membership;
import io.kvorum.spi.consensus.SnapshotSource;
import io.kvorum.spi.peer.PeerChannel;
import io.kvorum.spi.peer.PeerState;
import io.kvorum.spi.peer.PeerTransport;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A peer transport with an {@code https} listen URL. A plug-in may ignore TLS, and the join policy relies on the verification of peers,
 * so the start fails if that is required and the plug-in has not taken the member's TLS identity, even for a handshake.
 *
 * @param url an {@code https} listen URL
 * @param verificationRequired whether the operator has asked for verified peer certificates
 */
record TlsCheckedTransport(
        PeerTransport transport, String name, ServerUrl url, BooleanSupplier tookIdentity, boolean verificationRequired)
        implements PeerTransport {
    private static final Logger LOG = LoggerFactory.getLogger(TlsCheckedTransport.class);

    @Override
    public void start() {
        // Prepared first, because a transport without TLS accepts any peer until it is closed.
        byte[] hello = tookIdentity.getAsBoolean() ? new byte[0] : HandshakeProbe.clientHello();
        transport.start();
        if (!tookIdentity.getAsBoolean() && !url.isUnix()) {
            HandshakeProbe.send(hello, url);
        }
        if (tookIdentity.getAsBoolean()) {
            return;
        }
        String problem = "the peer transport \"" + name + "\" does not use this member's TLS certificate";
        if (verificationRequired) {
            // The member takes a while to stop, and must accept no peer meanwhile.
            transport.close();
            throw new ComponentException(problem
                    + ", so it cannot verify peers; select a --peer-transport that supports TLS, or remove"
                    + " --peer-client-cert-auth and --peer-trusted-ca-file");
        }
        LOG.warn(
                "{}, so peers are not verified, and their traffic may be plain text despite the https peer URLs;"
                        + " select a --peer-transport that supports TLS",
                problem);
    }

    @Override
    public void setPeers(Membership membership) {
        transport.setPeers(membership);
    }

    @Override
    public PeerChannel channel(String channel) {
        return transport.channel(channel);
    }

    @Override
    public CompletionStage<Void> sendSnapshot(MemberId to, String channel, Bytes head, SnapshotSource source) {
        return transport.sendSnapshot(to, channel, head, source);
    }

    @Override
    public Optional<PeerState> peerState(MemberId member) {
        return transport.peerState(member);
    }

    @Override
    public void close() {
        transport.close();
    }
}
