package io.kvorum.client;

import com.google.protobuf.CodedInputStream;
import io.kvorum.api.error.StatusCode;
import io.kvorum.api.etcdserverpb.ResponseHeader;
import io.kvorum.client.EndpointHealth.State;
import io.kvorum.client.Member.Traffic;
import io.kvorum.client.error.EtcdException;
import io.kvorum.client.http2.Deadline;
import io.kvorum.client.http2.Http2Connection;
import io.kvorum.client.http2.Http2Stream;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Keeps a client with several endpoints in the cluster of its first call. It follows a restore: an endpoint of that cluster has changed its
 * ID, most endpoints have the new one, and the others have failed. An ID of 0 is unknown, and never refused. Thread-safe.
 */
final class ClusterGuard {
    /**
     * A WatchRequest for the empty range from "b" to "a" at revision -1. Its refusal is the only response with a header that needs neither
     * a login nor a leader. Encoded by hand, because loading the watch messages would slow down a program that makes one call.
     */
    private static final byte[] INVALID_WATCH = {
        10, 17, 10, 1, 'b', 18, 1, 'a', 24, -1, -1, -1, -1, -1, -1, -1, -1, -1, 1
    };

    private final Consumer<String> warnings;
    private final Map<Member, Long> latest = new HashMap<>();
    private final Map<Member, Long> warned = new HashMap<>();
    private volatile long followed;
    private long successor;

    ClusterGuard(Consumer<String> warnings) {
        this.warnings = warnings;
    }

    /** Asks a new connection for its cluster ID, before any call uses it. Blocks. */
    void identify(Member member, Http2Connection connection, Deadline deadline) throws IOException {
        try (Http2Stream stream = connection.tryOpen("etcdserverpb.Watch/Watch", Map.of(), deadline)) {
            if (stream == null) {
                throw new IOException("the server accepts no calls");
            }
            stream.send(INVALID_WATCH, false, deadline);
            byte[] response = stream.next(deadline, 1 << 16);
            CodedInputStream fields = CodedInputStream.newInstance(response == null ? new byte[0] : response);
            if (fields.readTag() == 10) { // field 1, the header
                connection.clusterId =
                        ResponseHeader.parseFrom(fields.readByteArray()).getClusterId();
            }
        } catch (EtcdException failure) {
            boolean lost =
                    failure.status() == StatusCode.UNAVAILABLE && failure.code().isEmpty();
            if (lost || Remedy.of(failure) == Remedy.ABANDONED) {
                throw new IOException(failure.text(), failure);
            }
            connection.clusterIdPending = Remedy.of(failure).isRetry(); // a learner, for example
        }
        synchronized (this) {
            Long before = connection.clusterId == 0 ? null : latest.put(member, connection.clusterId);
            // An operator may repeat a restore, with yet another ID, before the client has followed it.
            if (before != null && before != connection.clusterId && (before == followed || before == successor)) {
                successor = connection.clusterId;
            }
        }
    }

    /** @throws EtcdException if a connection with this cluster ID must not be used */
    void check(Member member, long id, List<Member> endpoints) {
        if (id == 0 || id == followed) {
            return;
        }
        String text;
        boolean news;
        synchronized (this) {
            if (followed == 0 || followed == id || id == successor && isRestored(endpoints)) {
                followed = id;
                return;
            }
            text = member.endpoint().name() + " belongs to cluster " + Long.toHexString(id)
                    + ", but this client uses cluster " + Long.toHexString(followed)
                    + "; correct the endpoints, or finish the restore on all members";
            news = !Long.valueOf(id).equals(warned.put(member, id));
        }
        if (news) {
            warnings.accept(text);
        }
        member.replaceConnections(); // its name or load balancer may lead elsewhere later
        throw EtcdException.unreached(text, null);
    }

    private boolean isRestored(List<Member> endpoints) {
        int restored = 0;
        for (Member member : endpoints) {
            if (latest.getOrDefault(member, 0L) == successor) {
                restored++;
            } else if (member.state(Traffic.CALLS).compareTo(State.UNFIT) < 0) {
                return false;
            }
        }
        return restored > endpoints.size() / 2;
    }
}
