package io.kvorum.engine.auth;

import io.kvorum.api.Reply;
import io.kvorum.api.error.ErrorCode;
import io.kvorum.api.error.KvorumException;
import io.kvorum.spi.runtime.Lane;
import io.kvorum.spi.runtime.NodeRuntime;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Schedules password hashes on lanes of their own. Client hosts, and user names within a host, are served round-robin, so a flood of wrong
 * passwords delays another user by one hash per flooding host or name. Equal jobs share one hash, and a job is skipped if all its calls
 * were cancelled. Thread-safe.
 *
 * <p>Bound: the waiting calls may take a third of the memory for clients, and at most {@value #BYTES_MAX} bytes, which is about
 * 30,000 logins. Those of one host may take half of that.
 */
final class PasswordQueue {
    private static final int BYTES_MAX = 32 << 20;
    private static final int CALL_BYTES = 1024;

    /** Jobs that need no hash are served this many at a time, between two hashes. */
    private static final int QUICK_JOBS_PER_TURN = 256;

    private final ArrayDeque<Lane> idleLanes = new ArrayDeque<>();
    private final Map<Object, Job<?>> jobs = new HashMap<>();
    private final ArrayDeque<Job<?>> quickJobs = new ArrayDeque<>();

    /** In the order of their next turn. */
    private final Map<String, Map<String, ArrayDeque<Job<?>>>> hosts = new LinkedHashMap<>();

    private final Map<String, Long> bytesOfHosts = new HashMap<>();
    private final long bytesMax;
    private long bytes;
    private int calls;

    private record Waiter<A>(PasswordClient client, String host, long bytes, Reply<A> reply) {}

    private record Job<A>(Object identity, Supplier<A> work, List<Waiter<A>> waiters) {}

    PasswordQueue(NodeRuntime runtime) {
        bytesMax = Math.min(BYTES_MAX, runtime.clientMemory().bytesMax() / 3);
        for (int i = 0; i < Math.max(1, runtime.parallelism() / 2); i++) {
            idleLanes.add(runtime.lane("password-" + i, 16));
        }
        runtime.metrics().gauge("kvorum_password_checks_waiting", "Calls that wait for a password hash.", this::calls);
    }

    private synchronized int calls() {
        return calls;
    }

    /**
     * Queues a hash.
     *
     * @param identity equal for jobs that have the same result
     * @param size of the password
     */
    <A> void add(PasswordClient client, Object identity, int size, Supplier<A> work, Reply<A> reply) {
        add(client, identity, size, work, reply, false);
    }

    /** Completes the reply on a lane, ahead of the hashes. */
    <A> void addQuick(PasswordClient client, A result, Reply<A> reply) {
        add(client, new Object(), 0, () -> result, reply, true);
    }

    private <A> void add(
            PasswordClient client, Object identity, int size, Supplier<A> work, Reply<A> reply, boolean quick) {
        Waiter<A> waiter = new Waiter<>(
                client, client.host(), (long) CALL_BYTES + client.user().length() + size, reply);
        if (!enqueue(new Job<>(identity, work, new ArrayList<>()), waiter, quick)) {
            reply.fail(new KvorumException(ErrorCode.TOO_MANY_REQUESTS));
            return;
        }
        Lane lane = takeIdleLane();
        // A lane holds one task at a time, so it refuses only when the member is stopping.
        if (lane != null) {
            lane.offer(() -> work(lane));
        }
    }

    private synchronized @Nullable Lane takeIdleLane() {
        return idleLanes.poll();
    }

    @SuppressWarnings("unchecked") // equal identities have the same type of result
    private synchronized <A> boolean enqueue(Job<A> created, Waiter<A> waiter, boolean quick) {
        // The last eighth is reserved for logins that need no hash, so that a flood cannot block them.
        long limit = quick ? bytesMax : bytesMax / 8 * 7;
        long ofHost = quick ? 0 : bytesOfHosts.getOrDefault(waiter.host(), 0L);
        if (bytes + waiter.bytes() > limit || ofHost + waiter.bytes() > bytesMax / 2) {
            return false;
        }
        count(waiter, 1);
        Job<A> job = (Job<A>) jobs.computeIfAbsent(created.identity(), absent -> created);
        job.waiters().add(waiter);
        if (quick) {
            quickJobs.add(job);
        } else if (job.waiters().size() == 1) {
            hosts.computeIfAbsent(waiter.host(), absent -> new LinkedHashMap<>())
                    .computeIfAbsent(waiter.client().user(), absent -> new ArrayDeque<>(1))
                    .add(job);
        }
        return true;
    }

    private void count(Waiter<?> waiter, int sign) {
        calls += sign;
        bytes += sign * waiter.bytes();
        bytesOfHosts.merge(waiter.host(), sign * waiter.bytes(), (one, other) -> one + other == 0 ? null : one + other);
    }

    private void work(Lane lane) {
        Job<?> job;
        for (int i = 0; i < QUICK_JOBS_PER_TURN && (job = nextQuickJob()) != null; i++) {
            run(job);
        }
        job = nextHash();
        if (job != null) {
            run(job);
        }
        if (!becomeIdle(lane)) {
            lane.offer(() -> work(lane));
        }
    }

    private synchronized boolean becomeIdle(Lane lane) {
        return quickJobs.isEmpty() && hosts.isEmpty() && idleLanes.add(lane);
    }

    private synchronized @Nullable Job<?> nextQuickJob() {
        return quickJobs.poll();
    }

    private synchronized @Nullable Job<?> nextHash() {
        if (hosts.isEmpty()) {
            return null;
        }
        Map.Entry<String, Map<String, ArrayDeque<Job<?>>>> host = removeFirst(hosts);
        Map.Entry<String, ArrayDeque<Job<?>>> user = removeFirst(host.getValue());
        Job<?> job = user.getValue().remove();
        if (!user.getValue().isEmpty()) {
            host.getValue().put(user.getKey(), user.getValue());
        }
        if (!host.getValue().isEmpty()) {
            hosts.put(host.getKey(), host.getValue());
        }
        return job;
    }

    private static <V> Map.Entry<String, V> removeFirst(Map<String, V> map) {
        Map.Entry<String, V> first = map.entrySet().iterator().next();
        Map.Entry<String, V> copy = Map.entry(first.getKey(), first.getValue());
        map.remove(copy.getKey());
        return copy;
    }

    private <A> void run(Job<A> job) {
        if (finishIfCancelled(job)) {
            job.waiters().forEach(waiter -> waiter.reply().fail(new KvorumException(ErrorCode.CONTEXT_CANCELED)));
            return;
        }
        A result = job.work().get();
        finish(job);
        job.waiters().forEach(waiter -> waiter.reply().complete(result));
    }

    private synchronized boolean finishIfCancelled(Job<?> job) {
        boolean cancelled =
                job.waiters().stream().allMatch(waiter -> waiter.client().call().cancelled());
        if (cancelled) {
            finish(job);
        }
        return cancelled;
    }

    /** No further call joins the job. */
    private synchronized void finish(Job<?> job) {
        jobs.remove(job.identity());
        job.waiters().forEach(waiter -> count(waiter, -1));
    }
}
