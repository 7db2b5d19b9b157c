package io.kvorum.transport.grpc.peer.connection;

import io.kvorum.spi.peer.PeerContext;
import io.kvorum.spi.tls.TlsCredentials;
import java.util.List;

/**
 * Decides whether a connection may also be used in the opposite direction. It may if it is encrypted and authenticated at least as well
 * as a connection in that direction would be. The certificates of both directions are checked against the same CA bundle, revocation
 * list and allowed names.
 *
 * @param listensPlain whether the peer port accepts connections without TLS
 * @param listenerVerifies whether it requires a client certificate; false if it accepts plain text
 * @param dialerVerifies whether this member verifies the certificates of the members that it connects to; unused with plain text
 */
public record ReverseRules(boolean listensPlain, boolean listenerVerifies, boolean dialerVerifies) {
    /** May read the certificate files. */
    static ReverseRules of(PeerContext context) {
        if (context.serverIdentity().isEmpty()
                || context.listenUrls().stream()
                        .anyMatch(url -> !PeerAddress.of(url).secure())) {
            return new ReverseRules(true, false, true);
        }
        return new ReverseRules(
                false,
                context.serverIdentity().orElseThrow().current().clientCertificateRequired(),
                context.clientIdentity()
                        .map(identity -> verifies(identity.current()))
                        .orElse(true));
    }

    private static boolean verifies(TlsCredentials credentials) {
        return credentials.trustManager().getAcceptedIssuers().length > 0;
    }

    /** Whether this member may accept calls over a connection that it opens to this address. */
    public boolean mayAcceptFrom(PeerAddress dialled) {
        return listensPlain || dialled.secure() && (dialerVerifies || !listenerVerifies);
    }

    /** Whether this member may send to a member with these addresses over a connection that it has accepted. */
    public boolean maySendTo(List<PeerAddress> addresses) {
        return addresses.stream().anyMatch(address -> !address.secure())
                || !listensPlain && (listenerVerifies || !dialerVerifies);
    }
}
