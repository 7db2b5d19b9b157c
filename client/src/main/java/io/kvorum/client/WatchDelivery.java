package io.kvorum.client;

import io.kvorum.api.etcdserverpb.WatchResponse;
import io.kvorum.client.background.Scheduler;
import io.kvorum.client.error.EtcdException;
import io.kvorum.client.http2.Deadline;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Passes the responses of a watch to the application, and holds a thread only meanwhile. A response is read when the previous callback has
 * returned, so flow control holds back a member that sends faster.
 */
final class WatchDelivery {
    private final Calls calls;
    private final Scheduler scheduler;
    private final Watcher watcher;
    private final WatchGroup group;
    private final Consumer<? super WatchResponse> changes;
    private final Consumer<? super Throwable> end;

    /** Above zero while a task is queued, running or reconnecting, and after the end. So at most one task exists. */
    private final AtomicInteger signals = new AtomicInteger();

    WatchDelivery(
            Calls calls,
            Watcher watcher,
            WatchGroup group,
            Consumer<? super WatchResponse> changes,
            Consumer<? super Throwable> end) {
        this.calls = calls;
        this.scheduler = calls.members.shared.scheduler();
        this.watcher = watcher;
        this.group = group;
        this.changes = changes;
        this.end = end;
    }

    void signal() {
        if (signals.getAndIncrement() == 0) {
            continueAfter(null);
        }
    }

    /** Each response has its own task, so that a busy watch does not keep a thread from the others. */
    private void continueAfter(@Nullable Throwable connectFailure) {
        scheduler.deliver(() -> {
            try {
                if (!watcher.isClosed()) {
                    deliverNext(connectFailure);
                }
            } catch (Throwable reason) {
                if (!watcher.isClosed()) {
                    watcher.close();
                    scheduler.callApplication(() -> end.accept(reason));
                }
            }
        });
    }

    private void deliverNext(@Nullable Throwable connectFailure) throws Throwable {
        int seen = signals.get();
        WatchResponse response;
        try {
            if (connectFailure != null) {
                throw connectFailure;
            }
            response = group.poll();
        } catch (EtcdException failure) {
            scheduler.callApplication(() -> recover(failure)); // it may warn the application
            return;
        }
        if (response != null) {
            scheduler.callApplication(() -> changes.accept(watcher.unlessCanceled(response)));
        }
        if (response != null || signals.addAndGet(-seen) > 0) {
            continueAfter(null);
        }
    }

    /** Watches that can use the same members wait for the same thing, so they reconnect one after the other. */
    private void recover(EtcdException failure) {
        long backoff = group.recover(failure, Deadline.NEVER, Deadline.NEVER);
        String queue =
                calls.only == null ? "watch" : "watch " + calls.only.endpoint().name();
        scheduler.at(backoff, () -> scheduler.serially(queue, this::reconnect));
    }

    private void reconnect() {
        Throwable failure = null;
        try {
            group.connect(Deadline.NEVER).stream().onChange(this::signal);
        } catch (Throwable thrown) {
            failure = thrown;
        }
        continueAfter(failure);
    }
}
