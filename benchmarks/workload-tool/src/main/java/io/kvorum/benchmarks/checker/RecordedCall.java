package io.kvorum.benchmarks.checker;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.grpc.Status;
import io.kvorum.benchmarks.recording.CallKind;
import io.kvorum.benchmarks.recording.Entry;
import io.kvorum.benchmarks.recording.Methods;
import io.kvorum.benchmarks.recording.RecordingReader;
import java.io.IOException;
import java.util.List;
import java.util.Objects;

/** A recorded request and its outcome: a unary call, one renewal of a lease, or one watch. Holds positions in the file, not messages. */
final class RecordedCall {
    private final RecordingReader reader;
    final String user;
    final String method;
    final CallKind kind;
    final long requestPosition;
    long[] responsePositions = {};
    Status status = Status.OK;

    /** Whether a change to leases, users or the compacted revision was in progress at the same time. */
    boolean overlapsAdministration;

    /** Whether the revision may have changed during the call. */
    boolean overlapsWrite;

    boolean sent;

    /** While the schedule is built: the latest revision that is known to precede the call, or the next response of a stream. */
    long revision;

    RecordedCall(RecordingReader reader, String user, String method, long requestPosition) {
        this.reader = reader;
        this.user = user.intern();
        this.method = method.intern();
        this.kind = CallKind.of(method);
        this.requestPosition = requestPosition;
    }

    Message request() throws IOException {
        return Methods.request(
                method, reader.read(requestPosition, Entry.Request.class).message());
    }

    /** The parts of a streamed range are merged. */
    Message response() throws IOException {
        ByteString merged = ByteString.EMPTY;
        for (long position : responsePositions) {
            merged = merged.concat(reader.read(position, Entry.Response.class).message());
        }
        return Methods.response(method, merged);
    }

    /** Returns one response of a stream. */
    Message response(long position) throws IOException {
        return Methods.response(
                method, reader.read(position, Entry.Response.class).message());
    }

    String error() {
        return Objects.requireNonNullElse(status.getDescription(), "");
    }

    /** Whether it changes state without creating a revision, so that its order among concurrent calls is unknown. */
    boolean isAdministration() {
        return CallKind.changesUsers(method)
                || List.of(Methods.COMPACT, Methods.LEASE_GRANT, Methods.LEASE_REVOKE)
                        .contains(method);
    }

    /** Names the call in a difference. */
    String describe(Message request) {
        String caller = user.equals(Entry.ANONYMOUS) || user.equals(Entry.ADMINISTRATOR) ? "" : " by user " + user;
        return method.substring(method.indexOf('.') + 1) + caller + " " + Difference.print(request);
    }
}
