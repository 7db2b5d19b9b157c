package io.kvorum.client.recipe;

import com.google.protobuf.ByteString;
import io.kvorum.client.EtcdClient;
import io.kvorum.client.KeptLease;
import io.kvorum.client.error.EtcdException;
import io.kvorum.client.error.LeaseLostException;
import io.kvorum.client.http2.Deadline;
import io.kvorum.client.keys.KeyPrefix;
import java.time.Duration;
import java.util.Optional;

/**
 * The queue behind locks, semaphores and elections. Each contender has a key {@code <name>/<lease ID in hex>}, and the contenders with the
 * lowest create revisions are the owners.
 *
 * @param permits the number of simultaneous owners
 * @param counted whether each key's value is that number, on which all contenders must agree
 */
record WaitQueue(EtcdClient client, KeyPrefix prefix, int permits, boolean counted, Duration ttl) {
    /** For leaving the queue after a timeout or an interrupt, when the caller is no longer willing to wait. */
    private static final Duration ABANDON_TIMEOUT = Duration.ofSeconds(4);

    static WaitQueue exclusive(EtcdClient client, ByteString name) {
        return new WaitQueue(client, prefixOf(name), 1, false, Leases.DEFAULT_TTL);
    }

    static KeyPrefix prefixOf(ByteString name) {
        return new KeyPrefix(name.concat(ByteString.copyFromUtf8("/")));
    }

    WaitQueue withTtl(Duration newTtl) {
        return new WaitQueue(client, prefix, permits, counted, Leases.checkTtl(newTtl));
    }

    Ownership acquire(ByteString value) throws InterruptedException {
        return tryAcquire(value, Deadline.NEVER).orElseThrow();
    }

    /** Waits with a new lease, and joins the queue again if that lease is lost. */
    Optional<Ownership> tryAcquire(ByteString value, Deadline deadline) throws InterruptedException {
        do {
            try {
                return await(new Ticket(this, Leases.grant(client, ttl, deadline), true), value, deadline);
            } catch (LeaseLostException lost) {
                // Its place is gone, so it starts again at the end.
            }
        } while (!deadline.passed());
        return Optional.empty();
    }

    /** Waits with the caller's lease. */
    Ownership acquire(ByteString value, KeptLease lease) throws InterruptedException {
        return await(new Ticket(this, lease, false), value, Deadline.NEVER).orElseThrow();
    }

    private static Optional<Ownership> await(Ticket ticket, ByteString value, Deadline deadline)
            throws InterruptedException {
        Optional<Ownership> acquired;
        try {
            ticket.enter(value, deadline);
            acquired = ticket.awaitTurn(deadline).map(own -> Ownership.start(ticket, own));
        } catch (InterruptedException | RuntimeException failure) {
            try {
                ticket.leave(ABANDON_TIMEOUT);
            } catch (EtcdException alsoFailed) {
                failure.addSuppressed(alsoFailed);
            }
            throw failure;
        }
        if (acquired.isEmpty()) {
            ticket.leave(ABANDON_TIMEOUT);
        }
        return acquired;
    }
}
