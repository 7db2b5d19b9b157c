package io.kvorum.benchmarks.checker;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.grpc.Status;
import io.kvorum.benchmarks.recording.Entry;
import io.kvorum.benchmarks.recording.Methods;
import io.kvorum.benchmarks.recording.RecordingReader;
import java.io.IOException;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/** A recorded request and its outcome: a unary call, one renewal of a lease, or one watch. Holds positions in the file, not messages. */
final class Exchange {
    static final Exchange NONE = new Exchange("", "", 0);

    private static final String ELECTION = "v3electionpb.Election/";
    private static final Set<String> POSSIBLE_WRITES =
            Set.of(Methods.LEASE_REVOKE, "v3lockpb.Lock/Unlock", ELECTION + "Resign");
    private static final Set<String> EXACT = Set.of(
            Methods.RANGE,
            Methods.RANGE_STREAM,
            Methods.PUT,
            Methods.DELETE_RANGE,
            Methods.TXN,
            ELECTION + "Leader",
            ELECTION + "Proclaim");
    private static final Set<String> LOCKS = Set.of("v3lockpb.Lock/Lock", ELECTION + "Campaign");

    final String user;
    final String method;
    final long requestPosition;
    long[] responsePositions = {};
    Status status = Status.OK;

    /** Whether a change to leases, users or the compacted revision was in progress at the same time. */
    boolean overlapsAdministration;

    /** Whether the revision may have changed during the call. */
    boolean overlapsWrite;

    boolean sent;

    Exchange(String user, String method, long requestPosition) {
        this.user = user.intern();
        this.method = method.intern();
        this.requestPosition = requestPosition;
    }

    Message request(RecordingReader reader) throws IOException {
        return Methods.request(
                method, reader.read(requestPosition, Entry.Request.class).message());
    }

    /** The parts of a streamed range are merged. */
    Message response(RecordingReader reader) throws IOException {
        ByteString merged = ByteString.EMPTY;
        for (long position : responsePositions) {
            merged = merged.concat(reader.read(position, Entry.Response.class).message());
        }
        return Methods.response(method, merged);
    }

    String error() {
        return Objects.requireNonNullElse(status.getDescription(), "");
    }

    /** Whether the revision in the response's header is exactly the one that the call read or wrote. */
    boolean hasExactRevision() {
        return EXACT.contains(method) || isPossibleWrite();
    }

    boolean isPossibleWrite() {
        return POSSIBLE_WRITES.contains(method);
    }

    boolean isLock() {
        return LOCKS.contains(method);
    }

    boolean changesUsers() {
        return method.startsWith(Methods.AUTH)
                && !Stream.of("Get", "List", "Status", "Authenticate").anyMatch(method::endsWith);
    }

    /** Whether it changes state without creating a revision, so that its order among concurrent calls is unknown. */
    boolean isAdministration() {
        return changesUsers()
                || method.equals(Methods.COMPACT)
                || method.equals(Methods.LEASE_GRANT)
                || method.equals(Methods.LEASE_REVOKE);
    }

    /** Names the call in a difference. */
    String describe(Message request) {
        String caller = user.equals(Entry.ANONYMOUS) || user.equals(Entry.ADMINISTRATOR) ? "" : " by user " + user;
        return method.substring(method.indexOf('.') + 1) + caller + " " + Difference.print(request);
    }
}
