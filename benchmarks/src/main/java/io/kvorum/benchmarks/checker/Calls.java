package io.kvorum.benchmarks.checker;

import com.google.protobuf.Message;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.kvorum.api.etcdserverpb.CompactionRequest;
import io.kvorum.api.etcdserverpb.LeaseGrantRequest;
import io.kvorum.api.etcdserverpb.LeaseGrantResponse;
import io.kvorum.api.etcdserverpb.RangeRequest;
import io.kvorum.api.mvccpb.KeyValue;
import io.kvorum.benchmarks.endpoint.Endpoint;
import io.kvorum.benchmarks.recording.Entry;
import io.kvorum.benchmarks.recording.Methods;
import io.kvorum.benchmarks.recording.RecordingReader;
import java.io.IOException;
import java.util.Objects;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Repeats calls that do not wait for other calls, and compares their responses or errors. */
final class Calls {
    private final RecordingReader reader;
    private final Endpoint target;
    private final Translation translation;
    private final Leases leases;
    private final Tally tally;
    private long compacted;

    Calls(RecordingReader reader, Endpoint target, Translation translation, Leases leases, Tally tally) {
        this.reader = reader;
        this.target = target;
        this.translation = translation;
        this.leases = leases;
        this.tally = tally;
    }

    /** The recorded revision up to which the target has been compacted. */
    long compacted() {
        return compacted;
    }

    /** Returns whether the call was sent and succeeded. */
    boolean check(Exchange call) throws IOException, Difference {
        call.sent = true;
        Message request = call.request(reader);
        Message recorded = call.response(reader);
        String obstacle = obstacle(call, request);
        if (obstacle != null || !leases.prepare(call, request, recorded)) {
            tally.skip(Objects.requireNonNullElse(obstacle, Tally.OVERLAP));
            return false;
        }
        Message sent = translation.request(request);
        if (recorded instanceof LeaseGrantResponse grant && call.status.isOk()) {
            sent = LeaseGrantRequest.newBuilder()
                    .setID(grant.getID())
                    .setTTL(Leases.TTL_SECONDS)
                    .build();
        } else if (call.status.isOk() || !call.method.equals(Methods.AUTHENTICATE)) {
            sent = target.withPassword(sent);
        }
        Message actual = recorded.getDefaultInstanceForType();
        Status status = Status.OK;
        try {
            actual = target.call(call.user, call.method, sent);
            leases.sent(sent);
            compacted = request instanceof CompactionRequest compaction ? compaction.getRevision() : compacted;
        } catch (StatusRuntimeException failure) {
            status = statusOf(failure);
        }
        try {
            compare(call, request, recorded, status, actual);
        } catch (Difference difference) {
            if (!mayDependOnOrder(call, status)) {
                throw difference;
            }
            tally.skip(Tally.OVERLAP);
        }
        return status.isOk();
    }

    /** Returns the reason why a call cannot be repeated, or null. */
    private @Nullable String obstacle(Exchange call, Message request) {
        long oldest = Messages.parts(request)
                .mapToLong(part -> part instanceof RangeRequest range
                        ? range.getRevision()
                        : part instanceof CompactionRequest compaction ? compaction.getRevision() : 0)
                .filter(revision -> revision > 0)
                .min()
                .orElse(Long.MAX_VALUE);
        String error = call.error();
        boolean dependsOnKeys =
                Stream.of("key not found", "future revision", "election: ").anyMatch(error::contains);
        if (oldest < translation.start()) {
            return "calls at revisions before the starting state";
        } else if (error.contains("compacted")
                && oldest >= compacted + (request instanceof CompactionRequest ? 1 : 0)) {
            return "calls that failed after a compaction that was not recorded";
        } else if (call.user.equals(Entry.ADMINISTRATOR) && isDenial(error)) {
            return "calls that were denied to an unknown user";
        } else if (!call.status.isOk() && (call.overlapsAdministration || (call.overlapsWrite && dependsOnKeys))) {
            // In another order it might succeed, and change the target.
            return Tally.OVERLAP;
        }
        return translation.isUntranslatable(request) ? "calls that compare the versions of several keys" : null;
    }

    private static boolean mayDependOnOrder(Exchange call, Status actual) {
        if (call.method.startsWith(Methods.AUTH) || isDenial(describe(actual))) {
            return call.overlapsAdministration;
        }
        return call.method.equals(Methods.LEASE_TIME_TO_LIVE) && call.overlapsWrite;
    }

    private static boolean isDenial(String error) {
        return error.contains("permission denied") || error.contains("user name is empty");
    }

    void compare(Exchange call, Message request, Message recorded, Status status, Message actual) throws Difference {
        if (!describe(call.status).equals(describe(status))) {
            throw new Difference(call.describe(request), "status", describe(call.status), describe(status));
        }
        Message expected = Translation.comparable(recorded, call.hasExactRevision());
        Message found = Translation.comparable(translation.toRecorded(actual), call.hasExactRevision());
        if (!expected.equals(found)
                && Messages.parts(request)
                        .anyMatch(part -> part instanceof RangeRequest range && range.getKeysOnly())) {
            // etcd 3.7 leaves these out, unlike Kvorum and earlier releases of etcd.
            UnaryOperator<Message> withoutLease =
                    part -> part instanceof KeyValue kv && kv.getValue().isEmpty()
                            ? kv.toBuilder().clearLease().build()
                            : part;
            expected = Messages.rewrite(expected, withoutLease);
            found = Messages.rewrite(found, withoutLease);
            if (expected.equals(found)) {
                tally.skip("keys-only ranges' lease IDs, which only one server returned");
            }
        }
        Difference.requireEqual(() -> call.describe(request), "response", expected, found);
        tally.responses++;
    }

    /** Rethrows a failure that means that the target is unreachable, because that is no verdict. */
    static Status statusOf(StatusRuntimeException failure) {
        Status status = failure.getStatus();
        if (status.getCode() == Status.Code.UNAVAILABLE || status.getCode() == Status.Code.DEADLINE_EXCEEDED) {
            throw failure;
        }
        return status;
    }

    static String describe(Status status) {
        return status.isOk() ? "OK" : status.getCode() + ": " + status.getDescription();
    }
}
