package io.kvorum.simulation.client;

import com.google.protobuf.ByteString;
import io.kvorum.api.RequestContext;
import io.kvorum.api.Sink;
import io.kvorum.api.Watch;
import io.kvorum.api.WatchStream;
import io.kvorum.api.answer.WatchAnswer;
import io.kvorum.api.error.ErrorCode;
import io.kvorum.api.error.KvorumException;
import io.kvorum.api.etcdserverpb.WatchCreateRequest;
import io.kvorum.api.etcdserverpb.WatchProgressRequest;
import io.kvorum.api.etcdserverpb.WatchRequest;
import io.kvorum.api.mvccpb.Event;
import io.kvorum.simulation.history.Seen;
import io.kvorum.simulation.history.TrueChange;
import io.kvorum.simulation.node.Fleet;
import io.kvorum.simulation.node.SimulatedNode;
import io.kvorum.tck.sim.Simulation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;

/**
 * Watches everything from the first revision on, reads slowly at times, asks for bookmarks, and after each loss of its
 * stream goes to some member and asks for what follows the last revision it saw.
 */
public final class SimulatedWatcher {
    private static final Duration LOOK_INTERVAL = Duration.ofMillis(50);
    private static final int LEAVE_ONE_IN = 200;
    private static final int PROGRESS_ONE_IN = 20;

    private final Simulation simulation;
    private final Fleet fleet;
    private final SimulatedUser user;
    private final RandomGenerator random;
    private final boolean slow;
    private final List<Seen> seen = new ArrayList<>();
    // What it saw before it began anew
    private final List<Seen> formerly = new ArrayList<>();
    private final List<String> violations = new ArrayList<>();
    private long lastRevision = 1;
    private int streams;
    private boolean staying;
    private Stream stream;
    private Duration lookInterval = LOOK_INTERVAL;

    public SimulatedWatcher(Simulation simulation, Fleet fleet, SimulatedUser user, String name, boolean slow) {
        this.simulation = simulation;
        this.fleet = fleet;
        this.user = user;
        this.random = simulation.random("watcher " + name);
        this.slow = slow;
        fleet.onEnd(this::connectionBroke);
    }

    private void connectionBroke(SimulatedNode broken) {
        if (stream != null && stream.node == broken) {
            stream = null;
        }
    }

    /** Looks from time to time whether it has a stream, and makes one if not. */
    public void start() {
        if (stream != null && !staying && random.nextInt(LEAVE_ONE_IN) == 0) {
            Stream left = stream;
            stream = null;
            left.watch.close();
        }
        if (stream == null) {
            SimulatedNode node = fleet.nodes().get(random.nextInt(fleet.nodes().size()));
            if (node.isServing()) {
                user.enter(node, context -> open(node, context));
            }
        } else if (random.nextInt(PROGRESS_ONE_IN) == 0) {
            stream.askForProgress();
        }
        simulation.after(lookInterval, this::start);
    }

    /** Multiplies the pauses, until {@link #stay}. */
    public void slowDown(int factor) {
        lookInterval = LOOK_INTERVAL.multipliedBy(factor);
    }

    private void open(SimulatedNode node, RequestContext context) {
        // The member may have ended while the user logged in; nobody would tell of the end of this stream
        if (stream == null && node.isServing()) {
            stream = new Stream(node);
            streams++;
            stream.open(context);
        }
    }

    /** Leaves no stream of its own accord any more. */
    public void stay() {
        staying = true;
        lookInterval = LOOK_INTERVAL;
    }

    /** Forgets what it saw, and asks for everything from the first revision on. */
    public void beginAnew() {
        formerly.addAll(seen);
        seen.clear();
        stream = null;
        lastRevision = 1;
    }

    public List<Seen> seen() {
        return seen;
    }

    /** The events among what it saw. */
    public List<TrueChange> changes() {
        return seen.stream()
                .filter(Seen.Change.class::isInstance)
                .map(one -> ((Seen.Change) one).change())
                .toList();
    }

    /** What it noticed itself: a revision in two pieces, an unexpected end. */
    public List<String> violations() {
        return violations;
    }

    public long lastRevision() {
        return lastRevision;
    }

    /** How many streams it has opened. */
    public int streams() {
        return streams;
    }

    /** How many events came. */
    public long events() {
        return count(Seen.Change.class);
    }

    /** How often it was told that the history it wanted is compacted. */
    public long losses() {
        return count(Seen.Lost.class);
    }

    /** How often it was told that it has everything up to some revision. */
    public long bookmarks() {
        return count(Seen.Bookmark.class);
    }

    private long count(Class<? extends Seen> kind) {
        return formerly.stream().filter(kind::isInstance).count()
                + seen.stream().filter(kind::isInstance).count();
    }

    /** One watch stream. */
    private final class Stream implements Sink<WatchAnswer> {
        private final SimulatedNode node;
        private WatchStream watch;
        private Runnable ready = () -> {};
        private int room = 4;
        private boolean fragmented;
        private boolean created;
        private boolean withToken;

        Stream(SimulatedNode node) {
            this.node = node;
        }

        void open(RequestContext context) {
            withToken = context.token().isPresent();
            watch = node.services().find(Watch.class).orElseThrow().open(context, this);
            watch.request(WatchRequest.newBuilder()
                    .setCreateRequest(WatchCreateRequest.newBuilder()
                            .setKey(ByteString.copyFrom(new byte[1]))
                            .setRangeEnd(ByteString.copyFrom(new byte[1]))
                            .setStartRevision(lastRevision + 1))
                    .build());
        }

        void askForProgress() {
            watch.request(WatchRequest.newBuilder()
                    .setProgressRequest(WatchProgressRequest.getDefaultInstance())
                    .build());
        }

        @Override
        public boolean offer(WatchAnswer answer) {
            if (room == 0) {
                return false;
            }
            if (slow && --room == 0) {
                simulation.after(Duration.ofMillis(1 + random.nextInt(200)), () -> {
                    room = 1 + random.nextInt(8);
                    ready.run();
                });
            }
            if (stream == this) {
                take(answer);
            }
            return true;
        }

        private void take(WatchAnswer answer) {
            if (answer.compactRevision() > 0) {
                takeLoss(answer.compactRevision());
            } else if (answer.canceled() && user.isToLogIn(answer.cancelReason())) {
                leave();
            } else if (answer.canceled()) {
                violations.add("watcher was cancelled: " + answer.toMessage());
            } else if (answer.events().count() > 0) {
                takeEvents(answer);
            } else if (answer.created()) {
                created = true;
            } else {
                seen.add(new Seen.Bookmark(answer.header().revision()));
            }
        }

        private void takeLoss(long compactRevision) {
            if (compactRevision <= lastRevision + 1) {
                violations.add("a watcher from revision " + (lastRevision + 1) + " was told that it is compacted at "
                        + compactRevision);
            }
            seen.add(new Seen.Lost(compactRevision));
            lastRevision = Math.max(lastRevision, compactRevision);
            leave();
        }

        private void leave() {
            stream = null;
            watch.close();
        }

        private void takeEvents(WatchAnswer answer) {
            List<Event> events = answer.toMessage().getEventsList();
            for (Event event : events) {
                long revision = event.getKv().getModRevision();
                if (event == events.get(0) && !fragmented && revision <= lastRevision) {
                    violations.add("revision " + revision + " was split across two responses, or delivered twice");
                }
                lastRevision = revision;
                seen.add(new Seen.Change(new TrueChange(
                        revision,
                        event.getKv().getKey().toStringUtf8(),
                        event.getType() == Event.EventType.PUT
                                ? event.getKv().getValue().toStringUtf8()
                                : null)));
            }
            fragmented = answer.fragment();
        }

        @Override
        public boolean isReady() {
            return room > 0;
        }

        @Override
        public void onReady(Runnable signal) {
            ready = signal;
        }

        @Override
        public void complete() {
            end("the watch stream was completed");
        }

        @Override
        public void fail(KvorumException failure) {
            if (failure.is(ErrorCode.NOT_SUPPORTED_FOR_LEARNER)
                    || failure.is(ErrorCode.CORRUPT)
                    || failure.text().startsWith("authentication was enabled")
                    || !created && withToken) {
                // A new member may be none that serves watchers yet, or cannot find out whose token this is: another
                // one can. A stream that began without authentication is opened again.
                if (stream == this) {
                    stream = null;
                }
            } else {
                end("the watch stream failed: " + failure.getMessage());
            }
        }

        private void end(String how) {
            if (stream == this) {
                violations.add(how);
            }
        }
    }
}
