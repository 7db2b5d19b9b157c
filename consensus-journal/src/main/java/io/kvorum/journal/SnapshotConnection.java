package io.kvorum.journal;

import io.kvorum.journal.store.Journal;
import io.kvorum.journal.store.JournalOpener;
import io.kvorum.journal.store.JournalUnavailableException;
import io.kvorum.spi.runtime.Lane;
import io.kvorum.spi.runtime.LaneKind;
import io.kvorum.spi.runtime.NodeRuntime;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Function;

/** A lane and a connection for snapshots, so that they do not delay appends. One snapshot is transferred at a time. */
final class SnapshotConnection {
    private static final Duration PAUSE_AFTER_FAILURE = Duration.ofSeconds(1);

    private final NodeRuntime runtime;
    private final JournalOpener opener;
    private final JournalCaller caller;
    private final Lane lane;
    private final AtomicBoolean busy = new AtomicBoolean();
    // Closed by the thread that stops the member, while a piece may be on its way
    private Optional<Journal> journal = Optional.empty();
    private boolean stopped;

    SnapshotConnection(NodeRuntime runtime, JournalOpener opener, JournalCaller caller) {
        this.runtime = runtime;
        this.opener = opener;
        this.caller = caller;
        this.lane = runtime.lane("journal-snapshot", 16, LaneKind.BACKGROUND);
    }

    /** Reserves the connection for a transfer, unless one is in progress. Any thread. */
    boolean begin() {
        return busy.compareAndSet(false, true);
    }

    /** The transfer has completed or failed. */
    void end() {
        busy.set(false);
    }

    /** Ends a failed transfer after a pause, which delays the retry. */
    void endLater(Runnable then) {
        runtime.schedule(lane, PAUSE_AFTER_FAILURE, () -> {
            end();
            then.run();
        });
    }

    /**
     * Runs a task on the lane of snapshots. Any thread.
     *
     * @param onFailure gets the reason why it does not run, on the calling thread
     */
    void run(Runnable task, Consumer<String> onFailure) {
        if (!lane.offer(task)) {
            onFailure.accept("this member is overloaded or stopping");
        }
    }

    /**
     * Calls the journal. On the lane of snapshots only, once in a task.
     *
     * @param onFailure receives the reason of a failure
     */
    <T> void call(Function<Journal, T> request, Consumer<T> onResponse, Consumer<String> onFailure) {
        caller.call(lane, () -> execute(request), onResponse, unavailable -> onFailure.accept(unavailable.toString()));
    }

    private synchronized <T> T execute(Function<Journal, T> request) {
        if (stopped) {
            throw new JournalUnavailableException("the member is stopping", new IllegalStateException("stopped"));
        }
        if (journal.isEmpty()) {
            journal = Optional.of(opener.open());
        }
        return request.apply(journal.get());
    }

    synchronized void stop() {
        stopped = true;
        journal.ifPresent(Journal::close);
        journal = Optional.empty();
    }
}
