package io.kvorum.client;

import io.kvorum.api.error.StatusCode;
import io.kvorum.api.etcdserverpb.LeaseKeepAliveRequest;
import io.kvorum.api.etcdserverpb.LeaseKeepAliveResponse;
import io.kvorum.api.etcdserverpb.LeaseRevokeRequest;
import io.kvorum.api.etcdserverpb.LeaseRevokeResponse;
import io.kvorum.client.Calls.OpenStream;
import io.kvorum.client.error.EtcdException;
import io.kvorum.client.http2.Deadline;
import io.kvorum.client.http2.Http2Stream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;

/** Renews all leases of a client, those that are due together in one call. One thread, which lives while there are leases. */
final class LeaseKeeper {
    private static final long PAUSE = TimeUnit.MILLISECONDS.toNanos(200);

    /** After any other error the renewal is retried until the lease may have expired: giving up early would lose it for certain. */
    private static final Set<StatusCode> REJECTIONS = Set.of(
            StatusCode.PERMISSION_DENIED,
            StatusCode.UNAUTHENTICATED,
            StatusCode.INVALID_ARGUMENT,
            StatusCode.UNIMPLEMENTED);

    private final Calls calls;
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition changed = lock.newCondition();
    private final Set<KeptLease> leases = new LinkedHashSet<>();
    private boolean running;
    private boolean closed;

    LeaseKeeper(Calls calls) {
        this.calls = calls;
    }

    /** @param granted {@link System#nanoTime} before it was asked for */
    KeptLease keep(long id, long granted, long seconds, Consumer<? super LeaseKeepAliveResponse> renewals) {
        KeptLease lease = new KeptLease(this, id, granted, seconds, renewals);
        if (seconds <= 0) {
            lease.expired();
            return lease;
        }
        lock.lock();
        try {
            if (closed) {
                throw EtcdException.unreached("the client was closed", null);
            }
            leases.add(lease);
            if (!running) {
                calls.start("etcd-client leases", this::run);
                running = true;
            }
            changed.signalAll();
        } finally {
            lock.unlock();
        }
        return lease;
    }

    void forget(KeptLease lease) {
        lock.lock();
        try {
            leases.remove(lease);
            changed.signalAll();
        } finally {
            lock.unlock();
        }
    }

    void revoke(long id) {
        calls.write(
                "etcdserverpb.Lease/LeaseRevoke",
                LeaseRevokeRequest.newBuilder().setID(id).build(),
                LeaseRevokeResponse.parser());
    }

    private void run() {
        for (List<KeptLease> due = awaitDue(); !due.isEmpty(); due = awaitDue()) {
            try {
                renew(due);
            } catch (EtcdException failure) {
                failed(due, failure);
            }
        }
    }

    /** Empty if the thread is not needed any more. */
    private List<KeptLease> awaitDue() {
        lock.lock();
        try {
            while (!closed && !leases.isEmpty()) {
                long now = System.nanoTime();
                long wait = Long.MAX_VALUE;
                List<KeptLease> due = new ArrayList<>();
                for (KeptLease lease : leases) {
                    wait = Math.min(wait, lease.dueIn(now));
                    if (lease.dueIn(now) <= 0) {
                        due.add(lease);
                    }
                }
                if (!due.isEmpty()) {
                    return due;
                }
                changed.awaitNanos(wait);
            }
            running = false;
            return List.of();
        } catch (InterruptedException interrupted) {
            // Nobody interrupts this thread but the end of the process.
            running = false;
            return List.of();
        } finally {
            lock.unlock();
        }
    }

    private void renew(List<KeptLease> due) {
        Deadline deadline = Deadline.in(Duration.ofNanos(Math.max(PAUSE, shortestTimeLeft() / 2)));
        long asked = System.nanoTime();
        OpenStream open = calls.open("etcdserverpb.Lease/LeaseKeepAlive", true, deadline, deadline);
        try (Http2Stream stream = open.stream()) {
            renew(stream, due, asked, deadline);
        } catch (EtcdException failure) {
            if (calls.loginExpired(open, failure)) {
                // Not a rejection: the next attempt has a new token.
                throw EtcdException.unreached(failure.text(), failure);
            }
            calls.avoid(open, failure);
            throw failure;
        }
    }

    /** Of all leases, because waiting for the renewal of a long lease must not let a short one expire. */
    private long shortestTimeLeft() {
        lock.lock();
        try {
            return leases.stream().mapToLong(KeptLease::left).min().orElse(0);
        } finally {
            lock.unlock();
        }
    }

    private void renew(Http2Stream stream, List<KeptLease> due, long asked, Deadline deadline) {
        try {
            for (KeptLease lease : due) {
                LeaseKeepAliveRequest request =
                        LeaseKeepAliveRequest.newBuilder().setID(lease.id()).build();
                stream.send(request.toByteArray(), lease == due.get(due.size() - 1), deadline);
            }
            for (int i = 0; i < due.size(); i++) {
                byte[] answer = stream.next(deadline, calls.largestAnswer());
                if (answer == null) {
                    throw EtcdException.unreached("the member closed the stream before renewing all leases", null);
                }
                note(due, Exchange.parsed(answer, LeaseKeepAliveResponse.parser()), asked);
            }
        } catch (EtcdException failure) {
            if (deadline.passed()) {
                stream.distrust();
            }
            throw failure;
        }
    }

    private void note(List<KeptLease> due, LeaseKeepAliveResponse answer, long asked) {
        for (KeptLease lease : due) {
            if (lease.id() == answer.getID()) {
                lease.report(answer);
                if (answer.getTTL() > 0) {
                    lease.renewed(asked, answer.getTTL());
                } else {
                    forget(lease);
                    lease.expired();
                }
            }
        }
    }

    private void failed(List<KeptLease> due, EtcdException failure) {
        boolean passes = !REJECTIONS.contains(failure.status());
        for (KeptLease lease : due) {
            if (lease.left() <= 0) {
                forget(lease);
                lease.expired();
            } else if (passes) {
                lease.postpone(PAUSE);
            } else if (due.size() == 1) {
                forget(lease);
                lease.refused(failure);
            } else {
                refusedTogether(lease);
            }
        }
    }

    /** The refusal of one lease ends the call for all: each is asked for alone. */
    private void refusedTogether(KeptLease lease) {
        try {
            renew(List.of(lease));
        } catch (EtcdException failure) {
            failed(List.of(lease), failure);
        }
    }

    /** Leases expire within their time to live. */
    void close() {
        lock.lock();
        try {
            closed = true;
            changed.signalAll();
        } finally {
            lock.unlock();
        }
    }
}
