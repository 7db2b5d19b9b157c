package io.kvorum.benchmarks.checker;

import com.google.protobuf.Message;
import io.grpc.StatusRuntimeException;
import io.kvorum.benchmarks.endpoint.Copy;
import io.kvorum.benchmarks.endpoint.Endpoint;
import io.kvorum.benchmarks.endpoint.Exchange;
import io.kvorum.benchmarks.endpoint.Leases;
import io.kvorum.benchmarks.endpoint.StartingState;
import io.kvorum.benchmarks.endpoint.Translation;
import io.kvorum.benchmarks.recording.Entry;
import io.kvorum.benchmarks.recording.RecordingReader;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** What the parts of a check share. */
final class Context {
    final RecordingReader reader;
    final Endpoint target;
    final Translation translation;
    final Leases leases;
    final CheckResult result;
    final Duration timeout;

    /** The positions in the file of the changes that the target has been given so far. */
    final List<Long> changes = new ArrayList<>();

    /** The recorded revision up to which the target has been compacted. */
    long compacted;

    /** Loads the starting state into the target. */
    Context(RecordingReader reader, StartingState state, Endpoint target, CheckResult result, Duration timeout)
            throws IOException {
        this.reader = reader;
        this.target = target;
        this.result = result;
        this.timeout = timeout;
        translation = state.loadExactly(target);
        leases = state.leases();
        state.loadUsers(target, List.of(Copy.ONLY));
    }

    /** The recorded revision of the starting state. */
    long start() {
        return reader.start().revision();
    }

    /** The recorded revision that the check is at. */
    long revision() {
        return start() + changes.size();
    }

    /** Returns the change of a revision after {@link #start}, up to {@link #revision}. */
    Entry.Change change(long revision) throws IOException {
        return reader.read(changes.get((int) (revision - start() - 1)), Entry.Change.class);
    }

    /** Returns a stream's next response with the recorded revisions, or throws a difference that says what was expected. */
    Message next(Exchange stream, String subject, String field, Object expected) throws Difference {
        try {
            Message response = stream.next(timeout);
            if (response == null) {
                throw new Difference(subject, field, expected, "nothing within " + timeout.toSeconds() + " s");
            }
            return translation.toRecorded(response);
        } catch (StatusRuntimeException failure) {
            throw new Difference(subject, "status", "OK", Calls.describe(Calls.statusOf(failure)));
        }
    }

    /** Counts a difference after which the check can go on, or throws it if the check stops at the first one. */
    void report(Difference difference) throws Difference {
        result.add(difference, revision());
    }
}
