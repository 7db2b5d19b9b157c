package io.kvorum.client;

import io.kvorum.client.error.EtcdException;
import io.kvorum.client.http2.Deadline;
import io.kvorum.client.http2.Endpoint;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;

/** The members of a cluster, and the choice of one for each call. Thread-safe. */
final class Members {
    private static final long KEEPALIVE_CHECK_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

    private final List<Member> all = new ArrayList<>();
    private final boolean balanced;
    private final AtomicInteger next = new AtomicInteger();
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition ended = lock.newCondition();
    private volatile boolean closed;
    private volatile String closeReason = "";

    /** The client's threads, except the connections' reader threads. Finished ones are removed when another starts. */
    private final List<Thread> threads = new ArrayList<>();

    private volatile boolean started;

    Members(Settings settings) {
        boolean secure = false;
        for (Endpoint endpoint : settings.endpoints()) {
            secure |= endpoint.secure();
        }
        ClientTls tls = new ClientTls(settings.tls(), settings.warnings());
        if (secure) {
            tls.context(); // fails the builder if a file is unusable
        }
        for (Endpoint endpoint : settings.endpoints()) {
            all.add(new Member(endpoint, settings, tls));
        }
        balanced = settings.balanced();
    }

    int count() {
        return all.size();
    }

    /** @throws IllegalArgumentException if the endpoint is not one of the client's */
    Member named(String endpoint) {
        for (Member member : all) {
            if (member.endpoint().name().equals(endpoint.strip())) {
                return member;
            }
        }
        throw new IllegalArgumentException(endpoint + " is not one of this client's endpoints");
    }

    /** Chooses the member for a call, preferring one that is not in backoff. */
    Member choose() {
        int first = balanced ? next.getAndIncrement() : next.get();
        for (int i = 0; i < all.size(); i++) {
            Member member = all.get(Math.floorMod(first + i, all.size()));
            if (member.ready()) {
                return member;
            }
        }
        return all.get(Math.floorMod(first, all.size()));
    }

    /** The member that {@link #choose} will return next, unless it is in backoff by then. */
    Member next() {
        return all.get(Math.floorMod(next.get(), all.size()));
    }

    /** Records a member's failure, so that the next call goes to another member. */
    void leave(Member failed) {
        failed.failed();
        if (!balanced) {
            int present = next.get();
            if (all.get(Math.floorMod(present, all.size())) == failed) {
                next.compareAndSet(present, present + 1);
            }
        }
    }

    /** Starts the keepalive thread unless it is running. Call this before the first call. */
    void start() {
        if (!started) {
            lock.lock();
            try {
                if (!started) {
                    start("etcd-client", new KeepAliveTask());
                    started = true;
                }
            } finally {
                lock.unlock();
            }
        }
    }

    /** Runs a task on a thread that {@link #join} waits for. The task must exit when {@link #pause} returns false or calls fail. */
    void start(String name, Runnable task) {
        lock.lock();
        try {
            if (closed) {
                throw closedFailure();
            }
            for (int i = threads.size() - 1; i >= 0; i--) {
                if (!threads.get(i).isAlive()) {
                    threads.remove(i);
                }
            }
            Thread thread = new Thread(task, name);
            thread.setDaemon(true);
            thread.start();
            threads.add(thread);
        } finally {
            lock.unlock();
        }
    }

    private final class KeepAliveTask implements Runnable {
        @Override
        public void run() {
            while (pause(KEEPALIVE_CHECK_NANOS)) {
                for (Member member : all) {
                    member.tend();
                }
            }
        }
    }

    /** Waits; false if the client was closed. */
    boolean pause(long nanos) {
        lock.lock();
        try {
            long left = nanos;
            while (left > 0 && !closed) {
                left = ended.awaitNanos(left);
            }
            return !closed;
        } catch (InterruptedException interrupted) {
            throw Deadline.interrupted(interrupted);
        } finally {
            lock.unlock();
        }
    }

    EtcdException closedFailure() {
        return EtcdException.unreached(closeReason, null);
    }

    boolean isClosed() {
        return closed;
    }

    /** Fails all current and future calls, and prevents new threads from starting. */
    void disconnect(String reason) {
        lock.lock();
        try {
            closeReason = closed ? closeReason : reason;
            closed = true;
            ended.signalAll();
        } finally {
            lock.unlock();
        }
        for (Member member : all) {
            member.close(closeReason);
        }
    }

    /** Waits for the client's threads after {@link #disconnect}: at most a second for each, as application code may block them. */
    void join() {
        try {
            for (Member member : all) {
                member.join();
            }
            for (Thread thread : threads) {
                if (thread != Thread.currentThread()) {
                    thread.join(1_000);
                }
            }
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
