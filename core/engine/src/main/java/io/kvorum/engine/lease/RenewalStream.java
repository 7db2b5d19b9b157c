package io.kvorum.engine.lease;

import io.kvorum.api.CallMemory;
import io.kvorum.api.KeepAliveStream;
import io.kvorum.api.Sink;
import io.kvorum.api.answer.Header;
import io.kvorum.api.error.KvorumException;
import io.kvorum.api.error.Retry;
import io.kvorum.api.error.StatusCode;
import io.kvorum.api.etcdserverpb.LeaseKeepAliveRequest;
import io.kvorum.api.etcdserverpb.LeaseKeepAliveResponse;
import io.kvorum.engine.stream.StreamBacklog;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongConsumer;
import java.util.function.Supplier;

/**
 * One client's stream of renewals: one answer per request, in order (R124). Requests overlap in a {@link RenewalPipeline}.
 *
 * <p>Whoever brings news (a request, an answer, room in the sink) runs {@link #work()}; if another thread is in there, it
 * goes once more instead. So the sink sees one thread at a time.
 *
 * <p>Bound: {@value #WAITING_MAX} requests; a client that sends more without reading the answers loses its stream.
 */
final class RenewalStream implements KeepAliveStream {
    /** Requests that may wait. */
    static final int WAITING_MAX = 1 << 17;

    /** Estimated heap of a queued request. */
    private static final int REQUEST_BYTES = 64;

    private final StreamBacklog backlog;
    private final RenewalPipeline pipeline;
    private final LongConsumer permission;
    private final LeaseRenewal renewal;
    private final Supplier<Header> header;
    private final Sink<LeaseKeepAliveResponse> sink;

    private final ConcurrentLinkedQueue<Long> requests = new ConcurrentLinkedQueue<>();
    private final AtomicInteger waiting = new AtomicInteger();
    private final AtomicInteger news = new AtomicInteger();
    private volatile boolean halfClosed;
    private volatile boolean closed;

    private volatile KvorumException failure;

    /** Inside {@link #work()} only. */
    private boolean over;

    private RenewalStream(
            CallMemory memory,
            RenewalPipeline pipeline,
            LongConsumer permission,
            LeaseRenewal renewal,
            Supplier<Header> header,
            Sink<LeaseKeepAliveResponse> sink) {
        this.backlog = new StreamBacklog(memory);
        this.pipeline = pipeline;
        this.permission = permission;
        this.renewal = renewal;
        this.header = header;
        this.sink = sink;
    }

    static RenewalStream open(
            CallMemory memory,
            RenewalPipeline pipeline,
            LongConsumer permission,
            LeaseRenewal renewal,
            Supplier<Header> header,
            Sink<LeaseKeepAliveResponse> sink) {
        RenewalStream stream = new RenewalStream(memory, pipeline, permission, renewal, header, sink);
        sink.onReady(stream::work);
        return stream;
    }

    @Override
    public void request(LeaseKeepAliveRequest request) {
        if (halfClosed || closed || failure != null) {
            return;
        }
        if (waiting.incrementAndGet() > WAITING_MAX || !backlog.add(REQUEST_BYTES)) {
            failure = KvorumException.withText(
                    StatusCode.RESOURCE_EXHAUSTED,
                    "too many keepalive requests whose responses the client has not read",
                    Retry.SAFE);
        } else {
            requests.add(request.getID());
        }
        work();
    }

    @Override
    public boolean hasDemand() {
        return backlog.hasDemand();
    }

    @Override
    public void onDemand(Runnable signal) {
        backlog.onDemand(signal);
    }

    @Override
    public void halfClose() {
        halfClosed = true;
        work();
    }

    @Override
    public void close() {
        closed = true;
        work();
    }

    private void work() {
        if (news.getAndIncrement() != 0) {
            return;
        }
        int seen = 1;
        do {
            while (!over && advance()) {}
            seen = news.addAndGet(-seen);
        } while (seen != 0);
    }

    /** Does one thing; false if there is nothing to do now. */
    private boolean advance() {
        if (closed) {
            over = true;
            requests.clear();
            backlog.close();
            return false;
        }
        if (failure != null) {
            return end();
        }
        if (deliver()) {
            return true;
        }
        Long lease = requests.peek();
        if (lease == null) {
            return halfClosed && requests.isEmpty() && pipeline.isEmpty() && end();
        }
        RenewalPipeline.Started started = pipeline.tryAdd(lease);
        if (started == null) {
            return false;
        }
        requests.remove();
        waiting.decrementAndGet();
        begin(lease, started);
        return true;
    }

    private void begin(long lease, RenewalPipeline.Started started) {
        try {
            permission.accept(lease);
        } catch (KvorumException refusal) {
            started.fail(refusal);
            return;
        }
        // Before the renewal, so that its revision is below the one in which the keys may be deleted (R138).
        Header sampled = header.get();
        renewal.renew(
                lease,
                seconds -> {
                    started.complete(sampled, seconds);
                    work();
                },
                refusal -> {
                    started.fail(refusal);
                    work();
                });
    }

    private boolean deliver() {
        RenewalPipeline.Started oldest = pipeline.deliverable();
        if (oldest == null) {
            return false;
        }
        if (oldest.failure != null) {
            failure = oldest.failure;
            return true;
        }
        if (!sink.offer(oldest.response)) {
            return false;
        }
        pipeline.removeOldest();
        backlog.remove(REQUEST_BYTES);
        return true;
    }

    private boolean end() {
        over = true;
        requests.clear();
        backlog.close();
        if (failure != null) {
            sink.fail(failure);
        } else {
            sink.complete();
        }
        return false;
    }
}
