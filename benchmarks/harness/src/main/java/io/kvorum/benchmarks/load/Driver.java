package io.kvorum.benchmarks.load;

import io.grpc.CallOptions;
import io.kvorum.benchmarks.load.ClosedLoop.Client;
import io.kvorum.benchmarks.load.ClosedLoop.Outcome;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongPredicate;
import java.util.stream.IntStream;

/**
 * Runs a workload against a server.
 *
 * <p>Closed loop: each client calls again as soon as it has its answer, which finds the highest rate. Open loop: calls
 * are due at fixed times whatever the server does, and latency counts from then on.
 *
 * @param serverPids the processes whose use is measured: one, or all members
 */
public record Driver(LoadConnections connections, List<Long> serverPids) {

    /** Keeps all clients busy until {@code operations} calls are done or {@code seconds} are over. */
    public Measurement closedLoop(Workload workload, long operations, double seconds) throws InterruptedException {
        Recording recording = new Recording(serverPids);
        return closedLoop(workload, recording.during(seconds).and(n -> n < operations), recording);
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
        return ClosedLoop.run(
                IntStream.range(0, workload.clients())
                        .mapToObj(client -> client(workload, client))
                        .toList(),
                recording,
                goesOn);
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
        Recording recording = new Recording(serverPids);
        Semaphore ended = new Semaphore(0);
        long calls = pace(
                recording.begun(),
                ratePerSecond,
                goesOn,
                (n, due) -> client(workload, (int) (n % workload.clients())).send(n, outcome -> {
                    recording.ended(due, outcome == Outcome.SUCCEEDED);
                    ended.release();
                }));
        ended.acquire(Math.toIntExact(calls));
        return recording.end(System.nanoTime());
    }

    /** Sends the request with a number, which was due at a {@link System#nanoTime}. */
    interface Paced {
        void send(long number, long due);
    }

    /** Sends requests at a fixed rate while the condition holds, and returns their number. */
    static long pace(long begun, double ratePerSecond, LongPredicate continues, Paced requests) {
        long sent = 0;
        while (continues.test(sent)) {
            long due = begun + (long) (sent * 1e9 / ratePerSecond);
            while (System.nanoTime() < due) {
                LockSupport.parkNanos(due - System.nanoTime());
            }
            requests.send(sent++, due);
        }
        return sent;
    }

    private Client client(Workload workload, int client) {
        return (n, done) -> RawCalls.send(
                connections.of(client).newCall(workload.method(), CallOptions.DEFAULT),
                workload.request().apply(n),
                RawCalls.whenClosed(status -> done.accept(status.isOk() ? Outcome.SUCCEEDED : Outcome.FAILED)));
    }
}
