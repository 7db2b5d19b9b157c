package io.kvorum.benchmarks.profile;

import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Charges a workload for the flush of its last writes. A member flushes every few seconds, so chance would otherwise decide which
 * workload pays. No request forces a flush without other work, so this class waits for the member's next one.
 */
public final class ClosingFlush {
    private static final long POLL_MILLIS = 200;

    /** Three times the interval of the shipped consensus plug-ins. */
    private static final int POLLS_MAX = 150;

    /** The counts are means of the members, and may have been rounded. */
    private static final double TOLERANCE = 1e-6;

    private ClosingFlush() {}

    /**
     * Adds the duration, the calls and the CPU time of the next flush to a profile, but not the idle time before it.
     *
     * @param end the server's counters at the end of the workload
     * @param write appends an entry to the log, so that a further flush is certain to come
     */
    public static Profile charge(
            Profile workload, ServerCounters end, Supplier<ServerCounters> counters, Runnable write)
            throws InterruptedException {
        write.run();
        Profile charged = workload;
        ServerCounters previous = end;
        // Without metrics the counts are NaN, and there is nothing to wait for.
        for (int poll = 0;
                poll < POLLS_MAX && count(previous, Method.FLUSH) < count(end, Method.FLUSH_CALL) + 1 - TOLERANCE;
                poll++) {
            TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
            ServerCounters now = counters.get();
            if (count(now, Method.FLUSH_CALL) > count(previous, Method.FLUSH) + TOLERANCE) {
                ServerCounters used = now.since(previous);
                double seconds = used.value("kvorum_storage_call_duration_seconds_sum", "method", Method.FLUSH.name());
                charged = new Profile(
                        charged.operations(),
                        charged.seconds() + seconds,
                        charged.used().plus(used));
            }
            previous = now;
        }
        return charged;
    }

    /** The count of {@link Method#FLUSH_CALL} tells how many flushes have begun, and that of {@link Method#FLUSH} how many have completed. */
    private static double count(ServerCounters counters, Method method) {
        return counters.value("kvorum_storage_call_duration_seconds_count", "method", method.name());
    }
}
