package io.kvorum.benchmarks.checker;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.grpc.StatusRuntimeException;
import io.kvorum.api.etcdserverpb.LeaseRevokeRequest;
import io.kvorum.api.etcdserverpb.WatchCreateRequest;
import io.kvorum.api.mvccpb.Event;
import io.kvorum.api.v3electionpb.ResignRequest;
import io.kvorum.api.v3lockpb.UnlockRequest;
import io.kvorum.benchmarks.endpoint.Endpoint;
import io.kvorum.benchmarks.endpoint.Progress;
import io.kvorum.benchmarks.recording.CallKind;
import io.kvorum.benchmarks.recording.Entry;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Takes a target through the recorded revisions one at a time, and repeats each recorded call at its revision. */
final class Checker implements AutoCloseable {
    /** Far below the lifetime of tokens, because a stream cannot be retried with a new one. */
    private static final long LOGIN_NANOS = TimeUnit.MINUTES.toNanos(1);

    private final Context context;
    private final Calls calls;
    private final Locks locks;
    private final Watches watches;
    private @Nullable EventStream allEvents;

    /** The change whose revision is being created. */
    private Entry.@Nullable Change next;

    /** Whether a recorded call accounts for that change, and whether the target has made it. */
    private boolean proxied;

    private boolean written;

    Checker(Context context) {
        this.context = context;
        calls = new Calls(context);
        locks = new Locks(context);
        watches = new Watches(context);
    }

    /**
     * Returns false if the recording lacks a revision that later steps need.
     *
     * @throws Difference the first one, or if the check keeps going, one that leaves the target with other data than the recording
     */
    boolean run(List<Step> steps) throws IOException, Difference {
        Progress progress = new Progress("Checking", steps.size());
        long loggedIn = System.nanoTime();
        int done = 0;
        try {
            for (Step step : steps) {
                if (step.kind().followsWrite() || step.revision() > context.revision()) {
                    completeRevision();
                }
                if (step.revision() > context.revision() + (step.kind() == Step.Kind.CHANGE ? 1 : 0)) {
                    break;
                }
                if (System.nanoTime() - loggedIn > LOGIN_NANOS) {
                    loggedIn = System.nanoTime();
                    context.target.forgetTokens();
                }
                if (step.revision() < context.revision()) {
                    context.result.skip("responses from a member that was behind the starting state");
                } else {
                    run(step);
                }
                progress.update(++done);
            }
            completeRevision();
            locks.finish();
            finishAllEvents();
        } catch (StatusRuntimeException failure) {
            String status = Calls.describe(Calls.statusOf(failure));
            throw new Difference("a call that repeats the recorded changes", "status", "OK", status);
        }
        return done == steps.size();
    }

    private void run(Step step) throws IOException, Difference {
        RecordedCall call = step.call();
        switch (step.kind()) {
            case CHANGE -> beginRevision(step.position());
            case WRITE, POSSIBLE_WRITE -> {
                if (step.kind() == Step.Kind.WRITE || (!written && next != null && causes(call.request(), next))) {
                    proxied = true;
                    written |= calls.check(call);
                }
            }
            case CALL -> {
                if (!call.sent && calls.check(call) && CallKind.changesUsers(call.method)) {
                    // Tokens may be invalid now, and Kvorum may cancel the watch.
                    context.target.forgetTokens();
                    finishAllEvents();
                }
            }
            case LOCK -> locks.expect(call);
            case WATCH_CREATED, WATCH_RESPONSE, OBSERVATION, STREAM_END -> watches.run(step);
        }
    }

    private boolean causes(Message request, Entry.Change change) {
        if (request instanceof LeaseRevokeRequest revocation) {
            return context.leases.endedBy(change) == revocation.getID();
        }
        ByteString key = request instanceof ResignRequest resignation
                ? resignation.getLeader().getKey()
                : ((UnlockRequest) request).getKey();
        Event first = change.events().get(0);
        return change.events().size() == 1
                && first.getType() == Event.EventType.DELETE
                && first.getKv().getKey().equals(key);
    }

    private void beginRevision(long position) throws IOException, Difference {
        Entry.Change change = context.reader.read(position, Entry.Change.class);
        locks.before(change);
        if (allEvents == null) {
            WatchCreateRequest all = Endpoint.watchAll(change.revision()).getCreateRequest();
            allEvents = new EventStream(context, Entry.ADMINISTRATOR, "a watch of all keys", all);
        }
        change.events().forEach(event -> calls.grant(event.getKv().getLease()));
        context.changes.add(position);
        next = change;
        proxied = false;
        written = false;
    }

    private void completeRevision() throws IOException, Difference {
        if (next == null || allEvents == null) {
            return;
        }
        if (!written && !locks.send(next)) {
            boolean expired = new DirectWrites(context.target, context.leases).write(next);
            context.result.bypassed += expired || proxied ? 0 : 1;
        }
        allEvents.expect(next.events(), false);
        allEvents.compareDue();
        allEvents.expectNoMore(next.revision());
        next.events().forEach(context.translation::applied);
        next.events().forEach(context.leases::applied);
        next = null;
        context.result.revisions++;
        watches.compareDue();
    }

    private void finishAllEvents() throws IOException, Difference {
        if (allEvents != null) {
            allEvents.finish();
            allEvents = null;
        }
    }

    @Override
    public void close() {
        Optional.ofNullable(allEvents).ifPresent(EventStream::close);
        watches.close();
        locks.close();
    }
}
