package io.kvorum.benchmarks.checker;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.grpc.StatusRuntimeException;
import io.kvorum.api.etcdserverpb.LeaseRevokeRequest;
import io.kvorum.api.mvccpb.Event;
import io.kvorum.api.v3electionpb.ResignRequest;
import io.kvorum.api.v3lockpb.UnlockRequest;
import io.kvorum.benchmarks.endpoint.Endpoint;
import io.kvorum.benchmarks.endpoint.Progress;
import io.kvorum.benchmarks.endpoint.ResponseStream;
import io.kvorum.benchmarks.endpoint.RevisionMap;
import io.kvorum.benchmarks.recording.Entry;
import io.kvorum.benchmarks.recording.RecordingReader;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Takes a target through the recorded revisions one at a time, and repeats each recorded call at its revision. */
final class Checker implements AutoCloseable {
    /** Far below the lifetime of tokens, because a stream cannot be retried with a new one. */
    private static final long LOGIN_NANOS = TimeUnit.MINUTES.toNanos(1);

    private final RecordingReader reader;
    private final Endpoint target;
    private final Tally tally;
    private final Duration timeout;
    private final Translation translation;
    private final Leases leases;
    private final Calls calls;
    private final Locks locks;
    private final Watches watches;
    private final DirectWrites directWrites;
    private @Nullable EventStream allEvents;
    private long revision;

    /** The change whose revision is being created. */
    private Entry.@Nullable Change next;

    private boolean written;

    Checker(RecordingReader reader, Endpoint target, RevisionMap map, Tally tally, Duration timeout) {
        this.reader = reader;
        this.target = target;
        this.tally = tally;
        this.timeout = timeout;
        revision = map.start();
        translation = new Translation(map);
        leases = new Leases(target);
        calls = new Calls(reader, target, translation, leases, tally);
        locks = new Locks(reader, target, calls, tally, timeout);
        watches = new Watches(reader, target, translation, calls, tally, timeout);
        directWrites = new DirectWrites(target, leases);
    }

    /** The recorded revision that the check is at. */
    long revision() {
        return revision;
    }

    /** Returns false if the recording lacks a revision that later steps need. */
    boolean run(List<Step> steps) throws IOException, InterruptedException, Difference {
        try {
            return runAll(steps);
        } catch (StatusRuntimeException failure) {
            throw new Difference(
                    "a write or a stream that repeats the recorded changes",
                    "status",
                    "OK",
                    Calls.describe(Calls.statusOf(failure)));
        }
    }

    private boolean runAll(List<Step> steps) throws IOException, InterruptedException, Difference {
        Progress progress = new Progress("Checking", steps.size());
        long loggedIn = System.nanoTime();
        int done = 0;
        for (Step step : steps) {
            if (step.kind().followsWrite() || step.revision() > revision) {
                completeRevision();
            }
            if (step.revision() > revision + (step.kind() == Step.Kind.CHANGE ? 1 : 0)) {
                break;
            }
            if (System.nanoTime() - loggedIn > LOGIN_NANOS) {
                loggedIn = System.nanoTime();
                target.forgetTokens();
            }
            if (step.revision() < revision) {
                tally.skip("responses from a member that was behind the starting state");
            } else {
                run(step);
            }
            progress.update(++done);
        }
        completeRevision();
        locks.finish();
        return done == steps.size();
    }

    private void run(Step step) throws IOException, InterruptedException, Difference {
        Exchange call = step.exchange();
        switch (step.kind()) {
            case CHANGE -> beginRevision(reader.read(step.position(), Entry.Change.class));
            case WRITE -> written |= calls.check(call);
            case POSSIBLE_WRITE ->
                written |= !written && next != null && causes(call.request(reader), next) && calls.check(call);
            case CALL -> {
                if (!call.sent && calls.check(call) && call.changesUsers()) {
                    // Tokens may be invalid now, and Kvorum may cancel the watch.
                    target.forgetTokens();
                    closeAllEvents();
                }
            }
            case LOCK -> locks.expect(call);
            case WATCH_CREATED -> watches.create(step);
            case WATCH_RESPONSE -> watches.receive(step);
            case OBSERVATION -> watches.observe(step);
            case STREAM_END -> watches.end(call);
        }
    }

    private boolean causes(Message request, Entry.Change change) {
        if (request instanceof LeaseRevokeRequest revocation) {
            return directWrites.deletedLease(change) == revocation.getID();
        }
        ByteString key = request instanceof ResignRequest resignation
                ? resignation.getLeader().getKey()
                : ((UnlockRequest) request).getKey();
        Event first = change.events().get(0);
        return change.events().size() == 1
                && first.getType() == Event.EventType.DELETE
                && first.getKv().getKey().equals(key);
    }

    private void beginRevision(Entry.Change change) throws IOException, InterruptedException, Difference {
        locks.before(change);
        if (allEvents == null) {
            allEvents = new EventStream(
                    ResponseStream.watchAll(target, translation.toTarget(change.revision())),
                    "a watch of all keys",
                    translation,
                    timeout);
        }
        change.events().forEach(event -> leases.grant(event.getKv().getLease()));
        revision = change.revision();
        next = change;
        written = false;
    }

    private void completeRevision() throws IOException, InterruptedException, Difference {
        if (next == null || allEvents == null) {
            return;
        }
        if (!written && !locks.send(next)) {
            directWrites.write(next);
        }
        for (Event event : next.events()) {
            allEvents.expect(event, false, 0);
        }
        allEvents.expectNoMore(revision);
        translation.applied(next);
        next = null;
        tally.revisions++;
        watches.reached(revision);
    }

    private void closeAllEvents() {
        if (allEvents != null) {
            allEvents.close();
            allEvents = null;
        }
    }

    @Override
    public void close() {
        closeAllEvents();
        watches.close();
        locks.close();
    }
}
