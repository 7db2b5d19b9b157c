package io.kvorum.client;

import io.kvorum.client.error.EtcdException;
import io.kvorum.client.http2.Deadline;
import io.kvorum.client.http2.Http2Stream;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** The wait for the start of a response. It probes the member while the response is late, so that other calls can avoid a silent member. */
final class ResponseWait {
    private static final long PROBE_INTERVAL_MIN = 50_000_000;
    private static final long PROBE_INTERVAL_MAX = 500_000_000;
    private static final Duration POLL_INTERVAL = Duration.ofMillis(10);

    final Http2Stream stream;

    private final StreamSource source;
    private final Deadline deadline;
    private final @Nullable LateReads late;
    private final Duration interval;
    private Deadline nextCheck;

    /**
     * @param probes false for a call that may take any time
     * @param late the earlier attempts of a read, to which this one is added after its share of the time; null for a write
     */
    ResponseWait(StreamSource source, Http2Stream stream, Deadline deadline, boolean probes, @Nullable LateReads late) {
        this.source = source;
        this.stream = stream;
        this.deadline = deadline;
        this.late = late;
        long nanos = Math.max(
                PROBE_INTERVAL_MIN, Math.min(PROBE_INTERVAL_MAX, source.share().left() / 4));
        interval = probes ? Duration.ofNanos(nanos) : Duration.ZERO;
        nextCheck = deadline.orIn(interval);
    }

    /** Blocks until {@link #poll} has a result. */
    Http2Stream await() {
        Http2Stream responding = null;
        while (responding == null) {
            boolean alone = late == null || late.isEmpty();
            responding = stream.awaitReadable(alone ? nextCheck : nextCheck.orIn(POLL_INTERVAL)) ? stream : poll();
        }
        return responding;
    }

    /**
     * Returns the stream to take the result from, which may be that of an earlier attempt; null if there is none yet.
     *
     * @throws EtcdException if the read should be tried on another member as well
     */
    @Nullable
    Http2Stream poll() {
        if (stream.isReadable() || deadline.passed()) {
            return stream;
        }
        Http2Stream earlier = late == null ? null : late.takeResponding();
        if (earlier == null && nextCheck.passed()) {
            if (late != null && source.share().passed()) {
                late.add(stream);
                throw Deadline.exceeded(null);
            }
            source.member().probe();
            nextCheck = deadline.orIn(interval);
        }
        return earlier;
    }

    /** When to {@link #poll} again if nothing arrives. */
    Deadline nextCheck() {
        return nextCheck;
    }
}
