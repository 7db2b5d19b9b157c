package io.kvorum.engine.watch;

import io.kvorum.api.answer.EncodedEvents;
import io.kvorum.api.answer.Header;
import io.kvorum.api.answer.WatchAnswer;
import io.kvorum.engine.watch.delivery.WatchLimits;
import io.kvorum.engine.watch.delivery.WatchMemory;
import io.kvorum.spi.runtime.Lane;
import io.kvorum.spi.runtime.NodeRuntime;
import io.kvorum.spi.runtime.Signal;
import io.kvorum.state.mvcc.History;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Supplier;

/**
 * Brings lagging watchers forward through history until they can join the fan-out. Watch lane, but for the reads.
 *
 * <p>The watcher that waited longest sets where a walk begins, and whoever stands within its window comes along. A watcher
 * whose stream has no room is parked there and costs nothing. A long walk runs on a lane of its own; the last stretch is
 * walked on the watch lane, where no revision can come in between, so that catching up ends however fast writes come.
 */
final class CatchUp {
    /** Revisions that may be walked on the watch lane itself. */
    private static final int SHORT_WALK = 64;

    /** The same for a watcher that lacks only what was written during its last walk, which under load is more than a short walk. */
    private static final int FINAL_WALK = 1_000;

    /** Different wishes that one walk serves. */
    private static final int GROUPS_MAX = 256;

    /** Short walks in one turn of the lane. */
    private static final int SHORT_WALKS_PER_TURN = 64;

    /** The lane for catching up serves watches alone, and one walk is under way: a refusal means a node that ends. */
    private static final int LANE_CAPACITY = 64;

    private static final Duration RETRY_INTERVAL = Duration.ofMillis(100);

    private final NodeRuntime runtime;
    private final Lane watchLane;
    private final Lane readLane;
    private final Signal news;
    private final History history;
    private final LiveFanOut live;
    private final Supplier<Header> header;
    private final WatchLimits limits;
    private final WatchMemory memory;
    private final Runnable beforeSending;
    private final BiConsumer<Watcher, String> cancel;
    private final LargeResponses large;

    /** Sessions whose watchers are parked as all streams together have too much under way. */
    private final Set<WatchSession> starved = new LinkedHashSet<>();

    private ArrayDeque<Watcher> ready = new ArrayDeque<>();
    private boolean reading;
    private volatile CatchUpRead finished;
    private int lagging;

    /** @param news wakes the watch lane, whose turn ends in {@link #work} */
    CatchUp(
            NodeRuntime runtime,
            Lane watchLane,
            Signal news,
            History history,
            LiveFanOut live,
            Supplier<Header> header,
            WatchLimits limits,
            WatchMemory memory,
            Runnable beforeSending,
            BiConsumer<Watcher, String> cancel) {
        this.runtime = runtime;
        this.watchLane = watchLane;
        this.readLane = runtime.lane("watch-catchup", LANE_CAPACITY);
        this.news = news;
        this.history = history;
        this.live = live;
        this.header = header;
        this.limits = limits;
        this.memory = memory;
        this.beforeSending = beforeSending;
        this.cancel = cancel;
        this.large = new LargeResponses(runtime, readLane, news, history, header, this);
    }

    /** Number of lagging watchers. */
    int lagging() {
        return lagging;
    }

    /** Takes a watcher that stands in no index; its {@code next} says from where on. */
    void add(Watcher watcher) {
        watcher.state = Watcher.State.LAGGING;
        watcher.reachedEnd = false;
        lagging++;
        ready.add(watcher);
    }

    /** Forgets a watcher that is lagging; the queues drop it when they come across it. */
    void remove(Watcher watcher) {
        watcher.state = Watcher.State.CLOSED;
        lagging--;
        endFragments(watcher);
    }

    /** The stream's outbox has room again. */
    void unpark(WatchSession session) {
        for (Watcher watcher : session.unpark()) {
            if (watcher.state == Watcher.State.LAGGING) {
                ready.add(watcher);
            }
        }
    }

    /** Takes in a finished walk and begins the next. */
    void work() {
        if (!starved.isEmpty() && !memory.isAwaited()) {
            List<WatchSession> waking = new ArrayList<>(starved);
            starved.clear();
            waking.forEach(this::unpark);
        }
        large.work();
        CatchUpRead walk = finished;
        if (walk != null) {
            finished = null;
            reading = false;
            finish(walk);
        }
        for (int i = 0; !reading && !ready.isEmpty(); i++) {
            if (i == SHORT_WALKS_PER_TURN) {
                news.raise();
                return;
            }
            begin();
        }
    }

    private void begin() {
        Map<CatchUpGroup.Key, CatchUpGroup> groups = new LinkedHashMap<>();
        ArrayDeque<Watcher> later = new ArrayDeque<>();
        long from = 0;
        int onLaneMax = SHORT_WALK;
        for (Watcher watcher = ready.poll(); watcher != null; watcher = ready.poll()) {
            if (watcher.state != Watcher.State.LAGGING) {
                continue;
            }
            if (!watcher.session.hasRoom(watcher)) {
                park(watcher);
                continue;
            }
            if (watcher.nextChange != Watcher.NO_CHANGE) {
                large.add(watcher);
                continue;
            }
            if (groups.isEmpty()) {
                from = watcher.next;
                onLaneMax = watcher.reachedEnd ? FINAL_WALK : SHORT_WALK;
            }
            CatchUpGroup.Key key = new CatchUpGroup.Key(watcher.interval, watcher.form, watcher.next);
            boolean near = watcher.next >= from && watcher.next - from < CatchUpRead.WINDOW;
            if (near && (groups.size() < GROUPS_MAX || groups.containsKey(key))) {
                groups.computeIfAbsent(key, CatchUpGroup::new).add(watcher);
            } else {
                later.add(watcher);
            }
        }
        ready.addAll(later);
        if (groups.isEmpty()) {
            return;
        }
        CatchUpRead walk = new CatchUpRead(history, groups.values(), limits);
        if (history.publishedRevision() - from < onLaneMax && walk.runShort()) {
            finish(walk);
        } else {
            reading = true;
            read(walk);
        }
    }

    private void read(CatchUpRead walk) {
        boolean accepted = readLane.offer(() -> {
            walk.run();
            finished = walk;
            news.raise();
        });
        if (!accepted) {
            runtime.schedule(watchLane, RETRY_INTERVAL, () -> read(walk));
        }
    }

    private void finish(CatchUpRead walk) {
        beforeSending();
        Header base = header.get();
        // A group that the walk has not reached is queued first, or it would wait for all watchers behind it to catch
        // up.
        List<CatchUpGroup> groups = new ArrayList<>(walk.groups());
        groups.sort(Comparator.comparing(group -> group.through() >= group.next()));
        for (CatchUpGroup group : groups) {
            EncodedEvents block = group.block();
            Header groupHeader = base.withRevision(walk.headerRevision(group));
            for (Watcher watcher : group.members()) {
                if (watcher.state != Watcher.State.LAGGING) {
                    continue;
                }
                if (group.compactRevision() != 0) {
                    cancelAsCompacted(watcher, group.compactRevision());
                } else if (group.isOversized()) {
                    watcher.next = group.through() + 1;
                    continueAt(watcher, 0);
                } else if (!block.isEmpty() && !watcher.session.sendEvents(watcher, groupHeader, block)) {
                    parkOrStarve(watcher);
                } else {
                    watcher.reachedEnd = walk.reachedEnd(group);
                    advance(watcher, group.through() + 1);
                }
            }
        }
    }

    void cancelAsCompacted(Watcher watcher, long compactRevision) {
        lagging--;
        watcher.state = Watcher.State.COMPACTED;
        watcher.session
                .outbox()
                .submit(WatchAnswer.compacted(header.get().withRevision(0), watcher.id, compactRevision));
        endFragments(watcher);
    }

    void beforeSending() {
        beforeSending.run();
    }

    void cancel(Watcher watcher, String reason) {
        cancel.accept(watcher, reason);
    }

    /** Continues within the watcher's next revision, or after it for {@link Watcher#NO_CHANGE}. */
    void continueAt(Watcher watcher, int change) {
        if (change == Watcher.NO_CHANGE) {
            endFragments(watcher);
            advance(watcher, watcher.next + 1);
        } else {
            watcher.nextChange = change;
            ready.add(watcher);
        }
    }

    /** The stream's other watchers have waited for this one's last fragment. */
    private void endFragments(Watcher watcher) {
        if (watcher.nextChange > 0) {
            unpark(watcher.session);
        }
        watcher.nextChange = Watcher.NO_CHANGE;
    }

    private void advance(Watcher watcher, long next) {
        watcher.next = Math.max(watcher.next, next);
        if (watcher.next > live.delivered()) {
            lagging--;
            live.add(watcher);
        } else {
            ready.add(watcher);
        }
    }

    void parkOrStarve(Watcher watcher) {
        if (watcher.session.hasRoom(watcher)) {
            watcher.session.park(watcher);
            starved.add(watcher.session);
            memory.awaitRoom();
        } else {
            park(watcher);
        }
    }

    private void park(Watcher watcher) {
        watcher.session.park(watcher);
        if (!watcher.session.outbox().isReservedForOther(watcher.id)
                && watcher.session.outbox().awaitRoom()) {
            unpark(watcher.session);
        }
    }

    /** Watchers that the fan-out could not serve. */
    void addAll(List<Watcher> refused) {
        for (Watcher watcher : refused) {
            add(watcher);
        }
    }
}
