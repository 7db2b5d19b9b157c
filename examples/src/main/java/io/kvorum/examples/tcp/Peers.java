package io.kvorum.examples.tcp;

import io.kvorum.examples.tcp.Hello.Kind;
import io.kvorum.examples.tcp.Hello.Verdict;
import io.kvorum.spi.MemberId;
import io.kvorum.spi.consensus.Member;
import io.kvorum.spi.consensus.Membership;
import io.kvorum.spi.peer.PeerCallException;
import io.kvorum.spi.peer.PeerCallException.Outcome;
import io.kvorum.spi.peer.PeerContext;
import io.kvorum.spi.peer.PeerRefusal;
import io.kvorum.spi.peer.PeerTarget;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** Knows which members may connect and where they are, and makes the handshake. Thread-safe. */
final class Peers {
    private static final int UNKNOWN_MEMBERS_MAX = 16;
    private static final Set<Verdict> REPORTED =
            Set.of(Verdict.CLUSTER_MISMATCH, Verdict.CONSENSUS_MISMATCH, Verdict.REMOVED);

    private final PeerContext context;
    private final Sockets sockets;
    private final Map<MemberId, List<String>> advertised = new HashMap<>();
    private Membership membership = Membership.EMPTY;

    Peers(PeerContext context, Sockets sockets) {
        this.context = context;
        this.sockets = sockets;
    }

    synchronized void set(Membership newMembership) {
        if (!newMembership.equals(membership)) {
            membership = newMembership;
            advertised.clear();
        }
    }

    synchronized List<String> listedUrls(MemberId id) {
        return membership.find(id).map(Member::peerUrls).orElse(List.of());
    }

    /** PEER-7: a member may have moved before the membership shows it. */
    synchronized List<String> urls(MemberId id) {
        return Stream.concat(advertised.getOrDefault(id, List.of()).stream(), listedUrls(id).stream())
                .distinct()
                .toList();
    }

    /** PEER-4. Called for each message, because the membership changes while a connection lasts. */
    synchronized Verdict admit(Hello hello) {
        if (hello.clusterId() == 0 || context.clusterId() == 0) {
            return Verdict.MEMBERS_ONLY;
        }
        if (hello.clusterId() != context.clusterId()) {
            return Verdict.CLUSTER_MISMATCH;
        }
        if (!hello.consensus().equals(context.consensus())) {
            return Verdict.CONSENSUS_MISMATCH;
        }
        if (membership.removed().contains(hello.senderId())) {
            return Verdict.REMOVED;
        }
        if (hello.target() != 0 && hello.target() != context.memberId().value()) {
            return Verdict.OTHER_MEMBER;
        }
        if (advertised.size() < membership.members().size() + UNKNOWN_MEMBERS_MAX
                || !urls(hello.senderId()).isEmpty()) {
            advertised.put(hello.senderId(), hello.urls());
        }
        return Verdict.ACCEPTED;
    }

    /**
     * Tries each URL of the target.
     *
     * @throws PeerCallException refused or unreachable, because nothing but the handshake has been sent
     */
    Connection connect(PeerTarget to, Kind kind, String channel) {
        PeerCallException failure = new PeerCallException(Outcome.UNREACHABLE, "no URL is known for " + to);
        for (String url :
                to instanceof PeerTarget.Known known ? urls(known.id()) : List.of(((PeerTarget.Address) to).url())) {
            try {
                return handshake(url, to, kind, channel);
            } catch (IOException | IllegalArgumentException broken) {
                failure = new PeerCallException(Outcome.UNREACHABLE, "cannot connect to " + url + ": " + broken);
            } catch (PeerCallException refused) {
                failure = refused;
            }
        }
        throw failure;
    }

    private Connection handshake(String url, PeerTarget to, Kind kind, String channel) throws IOException {
        boolean member = context.clusterId() != 0;
        long sender = member ? context.memberId().value() : 0;
        long target = to instanceof PeerTarget.Known known ? known.id().value() : 0;
        List<String> own = Stream.concat(
                        context.advertisedUrls().stream(),
                        member ? listedUrls(context.memberId()).stream() : Stream.empty())
                .toList();
        Connection connection = sockets.connect(url);
        try {
            new Hello(kind, context.clusterId(), context.consensus(), sender, target, channel, own)
                    .write(connection.out);
            connection.out.flush();
            Verdict verdict = Verdict.valueOf(connection.in.readUTF());
            if (verdict == Verdict.ACCEPTED) {
                return connection;
            }
            String sentence = url + " refused the connection: " + verdict;
            if (REPORTED.contains(verdict)
                    && target != 0
                    && listedUrls(new MemberId(target)).contains(url)) {
                context.onRefused(new PeerRefusal(PeerRefusal.Reason.valueOf(verdict.name()), sentence));
            }
            throw new PeerCallException(Outcome.REFUSED, sentence);
        } catch (IOException | RuntimeException failure) {
            connection.close();
            throw failure;
        }
    }
}
