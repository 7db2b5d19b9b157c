package io.kvorum.client.recipe;

import com.google.protobuf.ByteString;
import io.kvorum.api.etcdserverpb.RangeRequest;
import io.kvorum.client.EtcdClient;
import io.kvorum.client.KeptLease;
import io.kvorum.client.http2.Deadline;
import io.kvorum.client.keys.KeyPrefix;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * The queue behind locks, semaphores and elections. Each contender has a key {@code <name>/<lease ID in hex>}, and its place is that key's
 * create revision.
 */
record WaitQueue(EtcdClient client, KeyPrefix prefix, Admission admission, ByteString value, Duration ttl) {
    static WaitQueue of(EtcdClient client, ByteString name, Admission admission) {
        KeyPrefix prefix = new KeyPrefix(name.concat(ByteString.copyFromUtf8("/")));
        return new WaitQueue(client, prefix, admission, admission.value(), Leases.DEFAULT_TTL);
    }

    WaitQueue withTtl(Duration newTtl) {
        return new WaitQueue(client, prefix, admission, value, Leases.checkTtl(newTtl));
    }

    WaitQueue withValue(ByteString newValue) {
        return new WaitQueue(client, prefix, admission, newValue, ttl);
    }

    /** A request for the contenders, newest first, restricted to those that the {@link Admission} needs. */
    RangeRequest.Builder lastContenders() {
        return admission.restrict(prefix.range()
                .setSortTarget(RangeRequest.SortTarget.CREATE)
                .setSortOrder(RangeRequest.SortOrder.DESCEND));
    }

    Ownership acquire() throws InterruptedException {
        return new Contender(this, null, Deadline.NEVER, false).await().orElseThrow();
    }

    /** Waits with the caller's lease. */
    Ownership acquire(KeptLease lease) throws InterruptedException {
        return new Contender(this, lease, Deadline.NEVER, false).await().orElseThrow();
    }

    /** Callers with a short timeout usually poll, so they write nothing until the queue is free or a contender leaves. */
    Optional<Ownership> tryAcquire(Duration timeout) throws InterruptedException {
        return new Contender(this, null, Retries.after(timeout), timeout.compareTo(ttl) < 0).await();
    }

    CompletableFuture<Ownership> acquireAsync() {
        return AsyncAcquisition.start(
                new Contender(this, null, Deadline.NEVER, false),
                Background.of(client).scheduler());
    }
}
