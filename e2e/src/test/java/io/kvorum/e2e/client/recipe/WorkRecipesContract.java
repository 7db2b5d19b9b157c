package io.kvorum.e2e.client.recipe;

import static io.kvorum.e2e.client.recipe.Checks.LONG_TTL;
import static io.kvorum.e2e.client.recipe.Checks.result;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kvorum.api.etcdserverpb.LeaseGrantRequest;
import io.kvorum.client.EtcdClient;
import io.kvorum.client.KeptLease;
import io.kvorum.client.keys.Keys;
import io.kvorum.client.keys.Transaction;
import io.kvorum.client.recipe.DistributedBarrier;
import io.kvorum.client.recipe.DistributedCounter;
import io.kvorum.client.recipe.DistributedLock;
import io.kvorum.client.recipe.DistributedQueue;
import io.kvorum.client.recipe.Ownership;
import io.kvorum.client.recipe.ServiceRegistry;
import io.kvorum.client.recipe.Subscription;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The barrier and the work queue. */
abstract class WorkRecipesContract extends NamespaceContract {
    /** Whether the server recognises the request ID of a repeated write. */
    abstract boolean deduplicatesWrites();

    /** A client that releases a permit after each call. */
    private EtcdClient counting(Semaphore calls) {
        return Checks.client(endpoint(), calls::release);
    }

    @Test
    void aBarrierReleasesItsWaitersEvenIfItIsHeldAgainAtOnce() throws InterruptedException {
        DistributedBarrier barrier = DistributedBarrier.of(client, name);
        barrier.await();
        assertThat(barrier.hold()).isTrue();
        assertThat(barrier.hold()).isFalse();
        assertThat(keys.get(name)).contains("");
        assertThat(barrier.await(Duration.ofMillis(50))).isFalse();

        Semaphore reads = new Semaphore(0);
        try (EtcdClient other = counting(reads)) {
            List<CompletableFuture<Boolean>> waiters = Stream.generate(() ->
                            other.async(() -> DistributedBarrier.of(other, name).await(Checks.LIMIT)))
                    .limit(3)
                    .toList();
            reads.acquire(3);
            assertThat(waiters).noneMatch(CompletableFuture::isDone);
            barrier.release();
            assertThat(barrier.hold()).isTrue();

            assertThat(waiters).allMatch(Checks::result);
        }
    }

    @Test
    void itemsLeaveInTheOrderOfTheirRevisionsAndNestedQueuesStay() throws InterruptedException {
        DistributedQueue<String> queue = DistributedQueue.of(keys, name);
        Transaction<String, String> nested = keys.transaction();
        IntStream.range(0, 40).forEach(i -> nested.put(name + "/1/" + i, "nested"));
        nested.commit();
        queue.add("first");
        assertThat(keys.keys(name + "/")).last().asString().matches(name + "/\\d{19}");
        keys.put(name + "/20000000000", "from a Go producer whose clock is behind");
        queue.add("third");

        assertThat(queue.take().value()).isEqualTo("first");
        assertThat(queue.take().key()).isEqualTo(name + "/20000000000");
        assertThat(queue.poll(Duration.ZERO).orElseThrow().value()).isEqualTo("third");
        assertThat(queue.poll(Duration.ofMillis(50))).isEmpty();
        assertThat(keys.keys(name + "/")).hasSize(40);
    }

    @Test
    void aQueueTakesOnlyItsOwnItems() throws InterruptedException {
        DistributedCounter.of(client, name + "/done").incrementAndGet();
        DistributedCounter.of(client, name + "/20270109").incrementAndGet();
        DistributedBarrier.of(client, name + "/17").hold();
        // In hexadecimal, this ID has only decimal digits, like an item's key.
        long digits = 0x1234567890123456L;
        client.lease()
                .leaseGrant(LeaseGrantRequest.newBuilder()
                        .setID(digits)
                        .setTTL(LONG_TTL.toSeconds())
                        .build());
        try (KeptLease lease = client.keep(digits, renewal -> {});
                Ownership sameName = DistributedLock.of(client, name + "/queue").lock(lease);
                Ownership below = DistributedLock.of(client, name + "/lock").lock(lease);
                Subscription instance =
                        ServiceRegistry.of(client, name).withTtl(LONG_TTL).register("host-1", "here")) {
            List<String> others = keys.keys(name);
            DistributedQueue<String> queue = DistributedQueue.of(keys, name);
            queue.add("plain");
            DistributedQueue.of(keys.withLease(digits), name).add("leased");

            assertThat(queue.take().value()).isEqualTo("plain");
            assertThat(queue.take().value()).isEqualTo("leased");
            assertThat(queue.poll(Duration.ZERO)).isEmpty();
            assertThat(DistributedQueue.of(keys, name + "/queue").poll(Duration.ZERO))
                    .isEmpty();
            assertThat(keys.keys(name)).isEqualTo(others);
        }
    }

    @Test
    void waitingConsumersGetEachItemOnceAndInOrder() throws InterruptedException {
        Semaphore reads = new Semaphore(0);
        try (EtcdClient other = counting(reads)) {
            DistributedQueue<String> queue = DistributedQueue.of(Keys.strings(other), name);
            List<CompletableFuture<List<Integer>>> consumers = Stream.generate(() -> other.<List<Integer>>async(() -> {
                        List<Integer> taken = new ArrayList<>();
                        while (taken.size() < 15) {
                            taken.add(Integer.valueOf(queue.take().value()));
                        }
                        return taken;
                    }))
                    .limit(4)
                    .toList();
            reads.acquire(4);
            IntStream.range(0, 60).forEach(i -> queue.add(String.valueOf(i)));

            assertThat(consumers).allSatisfy(taken -> assertThat(result(taken)).isSorted());
            assertThat(consumers.stream().flatMap(taken -> result(taken).stream()))
                    .hasSize(60)
                    .doesNotHaveDuplicates();
        }
    }

    @Test
    void anInterruptedConsumerTakesNothing() {
        DistributedQueue<String> queue = DistributedQueue.of(keys, name);
        queue.add("item");
        Thread.currentThread().interrupt();
        assertThatThrownBy(queue::take).isInstanceOf(InterruptedException.class);
        assertThat(keys.keys(name + "/")).hasSize(1);
    }

    @Test
    void aConsumerWhoseResponseIsLostGetsItsItemOrLearnsWhichOneIsInDoubt() throws InterruptedException {
        keys.put(name + "/1700000000000004711", "item");
        try (LossyProxy proxy = new LossyProxy(endpoint());
                EtcdClient unlucky = Checks.client(proxy.endpoint())) {
            proxy.dropResponseTo(
                    "/1700000000000004711",
                    () -> keys.get(name + "/1700000000000004711").isEmpty());
            DistributedQueue<String> queue = DistributedQueue.of(Keys.strings(unlucky), name);

            if (deduplicatesWrites()) {
                assertThat(queue.take().value()).isEqualTo("item");
            } else {
                assertThatThrownBy(queue::take)
                        .hasMessageContainingAll(name + "/1700000000000004711", "may have been removed");
            }
            assertThat(proxy.hasDropped()).isTrue();
        }
    }
}
