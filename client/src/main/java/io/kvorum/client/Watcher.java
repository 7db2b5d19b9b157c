package io.kvorum.client;

import io.kvorum.api.error.StatusCode;
import io.kvorum.api.etcdserverpb.WatchCreateRequest;
import io.kvorum.api.etcdserverpb.WatchResponse;
import io.kvorum.client.error.CompactedException;
import io.kvorum.client.error.EtcdException;
import io.kvorum.client.http2.Deadline;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * One watch. Its events arrive in revision order, and none is lost or repeated: if the member fails, the watch reconnects for as long as
 * it takes and resumes after the last returned event. The client buffers at most 1 MiB; flow control holds back the rest.
 *
 * <p>One thread reads. Any thread may close the watch, which makes a waiting {@link #next()} throw.
 */
public final class Watcher implements AutoCloseable {
    private final Calls calls;
    private final WatchGroup group;
    private volatile boolean closed;

    /** Why the cluster has canceled the watch; null while it is running. */
    private @Nullable EtcdException canceled;

    /** Returns when the member has created the watch. */
    Watcher(Calls calls, WatchCreateRequest request) {
        this.calls = calls;
        this.group = new WatchGroup(calls);
        try {
            group.addOnly(request);
            Deadline limit = calls.limit();
            while (!take(limit).getCreated()) {
                // The member acknowledges the creation first.
            }
        } catch (RuntimeException failure) {
            close();
            throw failure;
        }
    }

    /**
     * Waits for events, or for a progress notification if one was requested.
     *
     * @throws CompactedException if events that this watch has not returned were compacted
     * @throws EtcdException if the cluster cancels the watch, or the watch was closed
     */
    public WatchResponse next() {
        return take(Deadline.NEVER);
    }

    /** Like {@link #next()}, but returns empty if nothing arrives within the given time. */
    public Optional<WatchResponse> next(Duration time) {
        Deadline deadline = Deadline.in(time.isZero() ? Duration.ofNanos(1) : time);
        try {
            return Optional.of(take(deadline));
        } catch (EtcdException failure) {
            if (!closed && deadline.passed() && failure.status() == StatusCode.DEADLINE_EXCEEDED) {
                return Optional.empty();
            }
            throw failure;
        }
    }

    private WatchResponse take(Deadline deadline) {
        if (canceled != null) {
            throw canceled;
        }
        return unlessCanceled(group.take(deadline, deadline));
    }

    WatchResponse unlessCanceled(WatchResponse response) {
        if (!response.getCanceled()) {
            return response;
        }
        group.close();
        canceled = response.getCompactRevision() > 0
                ? new CompactedException(response.getCompactRevision())
                : WatchGroup.cancelReason(response);
        throw canceled;
    }

    /** Requests a progress notification, which {@link #next()} returns as a response without events. Ignored while reconnecting. */
    public void requestProgress() {
        group.requestProgress();
    }

    /**
     * Returns how often the watch has lost its stream. Resuming loses no event, unless the cluster was restored from a backup meanwhile; a
     * program that must notice a restore reads its keys again when this number grows.
     */
    public int reconnects() {
        return group.reconnects();
    }

    /** Passes the responses to the application, on the callback threads. */
    void deliver(Consumer<? super WatchResponse> changes, Consumer<? super Throwable> end) {
        WatchDelivery delivery = new WatchDelivery(calls, this, group, changes, end);
        group.open().stream().onChange(delivery::signal);
        delivery.signal();
    }

    boolean isClosed() {
        return closed;
    }

    /** Cancels the watch and returns immediately, without waiting for a running callback to finish. */
    @Override
    public void close() {
        closed = true;
        group.close();
    }
}
