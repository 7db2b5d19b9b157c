package io.kvorum.benchmarks.load;

import io.grpc.CallOptions;
import io.grpc.ClientCall;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongPredicate;

/**
 * Runs a workload against a server.
 *
 * <p>Closed loop: each client calls again as soon as it has its answer, which finds the highest rate. Open loop: calls
 * are due at fixed times whatever the server does, and latency counts from then on.
 */
public final class Driver {
    private final LoadConnections connections;
    private final List<Long> serverPids;

    /** @param serverPids the processes whose use is measured: one, or all members */
    public Driver(LoadConnections connections, List<Long> serverPids) {
        this.connections = connections;
        this.serverPids = serverPids;
    }

    /** Keeps all clients busy until {@code operations} calls are done or {@code seconds} are over. */
    public Measurement closedLoop(Workload workload, long operations, double seconds) throws InterruptedException {
        Recording recording = new Recording(serverPids);
        long deadline = recording.begun() + (long) (seconds * 1e9);
        return closedLoop(workload, n -> n < operations && System.nanoTime() < deadline, recording);
    }

    /**
     * Keeps all clients busy as long as a condition holds.
     *
     * @param goesOn asked with each call's number, from 0 on
     */
    public Measurement closedLoop(Workload workload, LongPredicate goesOn) throws InterruptedException {
        return closedLoop(workload, goesOn, new Recording(serverPids));
    }

    private Measurement closedLoop(Workload workload, LongPredicate goesOn, Recording recording)
            throws InterruptedException {
        Run run = new Run(workload, goesOn, workload.clients(), recording);
        for (int client = 0; client < workload.clients(); client++) {
            run.next(client);
        }
        return run.result();
    }

    /** Calls at a fixed rate for some time; a call is made late if it must be, and its lateness counts. */
    public Measurement openLoop(Workload workload, double ratePerSecond, double seconds) throws InterruptedException {
        long operations = (long) (ratePerSecond * seconds);
        return openLoop(workload, ratePerSecond, n -> n < operations);
    }

    /**
     * Calls at a fixed rate as long as a condition holds.
     *
     * @param goesOn asked with each call's number, from 0 on, before it is due
     */
    public Measurement openLoop(Workload workload, double ratePerSecond, LongPredicate goesOn)
            throws InterruptedException {
        // The loop itself counts as running, so that the run does not end between two calls.
        Run run = new Run(workload, goesOn, 1, new Recording(serverPids));
        for (long n = 0; goesOn.test(n); n++) {
            long due = run.recording.begun() + (long) (n * 1e9 / ratePerSecond);
            while (System.nanoTime() < due) {
                LockSupport.parkNanos(due - System.nanoTime());
            }
            run.running.incrementAndGet();
            run.call((int) (n % workload.clients()), n, due, false);
        }
        run.finishOne(System.nanoTime());
        return run.result();
    }

    /** One run's shared state. */
    private final class Run {
        private final Workload workload;
        private final LongPredicate goesOn;
        private final AtomicLong issued = new AtomicLong();
        private final AtomicLong running;
        private final CountDownLatch ended = new CountDownLatch(1);
        private final Recording recording;
        private volatile long lastEnd;

        Run(Workload workload, LongPredicate goesOn, int running, Recording recording) {
            this.workload = workload;
            this.goesOn = goesOn;
            this.recording = recording;
            this.running = new AtomicLong(running);
        }

        /** The client's next call, or its end. */
        void next(int client) {
            long n = issued.getAndIncrement();
            long now = System.nanoTime();
            if (goesOn.test(n)) {
                call(client, n, now, true);
            } else {
                // The condition may have seen a later time, and the run must not appear to end before its deadline.
                finishOne(System.nanoTime());
            }
        }

        void call(int client, long n, long due, boolean loop) {
            ClientCall<byte[], byte[]> call = connections.of(client).newCall(workload.method(), CallOptions.DEFAULT);
            RawCalls.send(call, workload.request().apply(n), RawCalls.whenClosed(status -> {
                long now = System.nanoTime();
                if (status.isOk()) {
                    recording.success(due, now);
                } else {
                    recording.failure();
                }
                if (loop) {
                    next(client);
                } else {
                    finishOne(now);
                }
            }));
        }

        private void finishOne(long now) {
            if (running.decrementAndGet() == 0) {
                lastEnd = now;
                ended.countDown();
            }
        }

        /** Waits for the last call. */
        Measurement result() throws InterruptedException {
            ended.await();
            return recording.end(lastEnd);
        }
    }
}
