package io.kvorum.spring.integration;

import io.kvorum.client.error.EtcdException;
import io.kvorum.client.error.FencedException;
import io.kvorum.client.keys.Keys;
import io.kvorum.client.recipe.DistributedLock;
import io.kvorum.client.recipe.Ownership;
import java.time.Duration;
import java.util.ConcurrentModificationException;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.Lock;

/**
 * A reentrant distributed lock that belongs to the thread that acquired it. All instances for one key of one registry are the same lock.
 * Thread-safe.
 *
 * <p>The lock is lost if its lease expires. Its holder then gets a {@link ConcurrentModificationException} from a reentrant acquisition
 * and from the last {@link #unlock}. An acquisition throws {@link EtcdException} if the cluster rejects a request; {@code tryLock} also
 * does so if the cluster is unavailable.
 */
public final class KvorumLock implements Lock {
    private static final long FOREVER = Long.MAX_VALUE;

    /** Longer timeouts count as none, which keeps deadlines from overflowing. */
    private static final long TIMEOUT_NANOS_MAX = FOREVER / 2;

    private final String name;
    private final DistributedLock distributed;
    private final LocalLocks locals;

    KvorumLock(String name, DistributedLock distributed, LocalLocks locals) {
        this.name = name;
        this.distributed = distributed;
        this.locals = locals;
    }

    /** Waits for the lock. An interrupt moves the thread to the end of the queue, and its interrupt status is kept. */
    @Override
    public void lock() {
        acquireUninterruptibly(FOREVER);
    }

    @Override
    public void lockInterruptibly() throws InterruptedException {
        acquire(FOREVER);
    }

    /** Acquires the lock if it is free. This does not wait for a holder, but it does wait for the cluster's response. */
    @Override
    public boolean tryLock() {
        return acquireUninterruptibly(0);
    }

    @Override
    public boolean tryLock(long time, TimeUnit unit) throws InterruptedException {
        return acquire(Math.max(0, unit.toNanos(time)));
    }

    private boolean acquireUninterruptibly(long timeoutNanos) {
        boolean interrupted = false;
        try {
            while (true) {
                try {
                    return acquire(timeoutNanos);
                } catch (InterruptedException retry) {
                    interrupted = true;
                    Thread.interrupted();
                }
            }
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    private boolean acquire(long timeoutNanos) throws InterruptedException {
        long start = System.nanoTime();
        LocalLocks.Entry local = locals.retain(name);
        boolean entered = false;
        boolean acquired = false;
        try {
            entered = local.mutex.tryLock(timeoutNanos, TimeUnit.NANOSECONDS);
            acquired = entered && acquireInCluster(local, timeoutNanos - (System.nanoTime() - start));
            return acquired;
        } finally {
            if (!acquired) {
                if (entered) {
                    local.mutex.unlock();
                }
                locals.release(name);
            }
        }
    }

    private boolean acquireInCluster(LocalLocks.Entry local, long remainingNanos) throws InterruptedException {
        if (local.ownership != null) {
            // LockRegistryLeaderInitiator checks its leadership by locking again, and unlocks only after an exception.
            if (!local.ownership.isHeld()) {
                throw lost();
            }
            return true;
        }
        Optional<Ownership> acquired = remainingNanos > TIMEOUT_NANOS_MAX
                ? Optional.of(distributed.lock())
                : distributed.tryLock(Duration.ofNanos(Math.max(0, remainingNanos)));
        local.ownership = acquired.orElse(null);
        return acquired.isPresent();
    }

    /**
     * Releases one hold, and the lock with the last one.
     *
     * @throws IllegalMonitorStateException if the current thread has not acquired the lock
     * @throws ConcurrentModificationException if this was the last hold and the lock had been lost. It can be acquired again
     */
    @Override
    public void unlock() {
        LocalLocks.Entry local = held();
        try {
            if (local.mutex.getHoldCount() == 1) {
                try (Ownership ownership = ownership()) {
                    local.ownership = null;
                    if (!ownership.isHeld()) {
                        throw lost();
                    }
                }
            }
        } finally {
            local.mutex.unlock();
            locals.release(name);
        }
    }

    /** Not supported; throws {@link UnsupportedOperationException}. */
    @Override
    public Condition newCondition() {
        throw new UnsupportedOperationException("a distributed lock does not support conditions");
    }

    /**
     * Returns the fencing token, which is larger for each later holder. Reentrant acquisitions share one token.
     *
     * @throws IllegalMonitorStateException if the current thread has not acquired the lock
     */
    public long fencingToken() {
        return ownership().fencingToken();
    }

    /**
     * Returns keys whose writes are applied only while the current acquisition lasts, and otherwise throw {@link FencedException}.
     *
     * @throws IllegalMonitorStateException if the current thread has not acquired the lock
     */
    public Keys<String, String> keys() {
        return ownership().keys();
    }

    /** Whether the current thread has acquired the lock and is not known to have lost it. Makes no request. */
    public boolean isHeldByCurrentThread() {
        return locals.heldByCurrentThread(name).isPresent() && ownership().isHeld();
    }

    private Ownership ownership() {
        return Objects.requireNonNull(held().ownership);
    }

    private LocalLocks.Entry held() {
        return locals.heldByCurrentThread(name)
                .orElseThrow(
                        () -> new IllegalMonitorStateException("the current thread does not hold the lock " + name));
    }

    private ConcurrentModificationException lost() {
        return new ConcurrentModificationException(
                "the lock " + name + " was lost while it was held: its lease expired,"
                        + " its key was deleted, or the client was closed. Another process may have acquired it; check the data"
                        + " that it protects");
    }

    @Override
    public String toString() {
        return "KvorumLock[" + name + "]";
    }
}
