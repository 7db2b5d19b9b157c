package io.kvorum.e2e.client.recipe;

import static io.kvorum.e2e.client.recipe.Checks.LIMIT;
import static io.kvorum.e2e.client.recipe.Checks.LONG_TTL;
import static io.kvorum.e2e.client.recipe.Checks.result;
import static io.kvorum.e2e.client.recipe.Checks.revoke;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kvorum.api.error.Retry;
import io.kvorum.client.EtcdClient;
import io.kvorum.client.KeptLease;
import io.kvorum.client.error.EtcdException;
import io.kvorum.client.error.FencedException;
import io.kvorum.client.keys.Entry;
import io.kvorum.client.keys.Keys;
import io.kvorum.client.recipe.Claim;
import io.kvorum.client.recipe.DistributedLock;
import io.kvorum.client.recipe.DistributedQueue;
import io.kvorum.client.recipe.Ownership;
import io.kvorum.testing.Await;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The {@link Claim}s of a work queue. */
abstract class ClaimsContract extends WorkRecipesContract {
    private DistributedQueue<String> jobs(EtcdClient consumer) {
        return DistributedQueue.of(Keys.strings(consumer), name).withTtl(LONG_TTL);
    }

    private void revokeLeaseOf(Claim<?> claim) {
        revoke(client, keys.entry(claim.ownership().key()).orElseThrow().lease());
    }

    @Test
    void aClaimedItemIsSkippedAndReturnsToItsPlaceUnlessItIsCompleted() throws InterruptedException {
        DistributedQueue<String> jobs = jobs(client.inNamespace(name + "/"));
        List.of("a", "b", "c", "d").forEach(jobs::add);

        try (Claim<String> first = jobs.claim();
                Claim<String> second = jobs.claim()) {
            assertThat(List.of(first.item().value(), second.item().value())).containsExactly("a", "b");
            assertThat(jobs.take().value()).isEqualTo("c");
            second.complete(update -> update.put("result", "b"));
            assertThat(second.ownership().lost()).isNotDone();
            assertThatThrownBy(() -> second.complete(update -> update.put("result", "twice")))
                    .isInstanceOf(FencedException.class);
        }
        try (Claim<String> again = jobs.claim()) {
            assertThat(again.item().value()).isEqualTo("a");
            assertThat(jobs.take().value()).isEqualTo("d");
            assertThat(jobs.tryClaim(Duration.ofMillis(50))).isEmpty();
            assertThat(jobs.poll(Duration.ZERO)).isEmpty();
            again.complete();
        }
        assertThat(keys.getPrefix(name + "/")).extracting(Entry::value).containsExactly("b");
    }

    @Test
    void theItemOfACrashedConsumerGoesToAWaitingOne() throws InterruptedException {
        jobs(client).add("job");
        try (EtcdClient crashing = Checks.client(endpoint())) {
            jobs(crashing).withTtl(Duration.ofSeconds(1)).claim();
        }
        try (Claim<String> next = jobs(client).tryClaim(LIMIT).orElseThrow()) {
            assertThat(next.item().value()).isEqualTo("job");
        }
    }

    @Test
    void aConsumerThatHasLostItsClaimWritesNothing() throws InterruptedException {
        jobs(client).add("job");
        Semaphore reads = new Semaphore(0);
        try (Claim<String> paused = jobs(client).claim();
                EtcdClient other = Checks.client(endpoint(), reads::release)) {
            CompletableFuture<Claim<String>> waiting = other.async(jobs(other)::claim);
            reads.acquire();
            revokeLeaseOf(paused);
            result(paused.ownership().lost());

            try (Claim<String> next = result(waiting)) {
                assertThat(next.ownership().fencingToken())
                        .isGreaterThan(paused.ownership().fencingToken());
                assertThatThrownBy(() -> paused.complete(update -> update.put(name + "/result", "late")))
                        .isInstanceOf(FencedException.class);
                paused.close();
                next.complete();
            }
        }
        assertThat(keys.keys(name + "/")).isEmpty();
    }

    @Test
    void aClaimThatEndsWhileAConsumerPagesThroughTheQueueIsNoticed() throws InterruptedException {
        List.of("a", "b").forEach(jobs(client)::add);
        try (Claim<String> first = jobs(client).claim();
                Claim<String> second = jobs(client).claim();
                EtcdClient other = Checks.client(endpoint(), first::close)) {
            CompletableFuture<Entry<String, String>> taken = other.async(jobs(other)::take);

            // After a minute, the consumer would read the queue again anyway.
            Await.answer(
                    Duration.ofSeconds(55),
                    () -> "the first item",
                    () -> Optional.of(taken).filter(Future::isDone));
            assertThat(taken.join().value()).isEqualTo("a");
        }
    }

    @Test
    void aCompletionNeedsItsItemAndTheFencesOfItsQueueButNotItsLease() throws InterruptedException {
        try (KeptLease lease = client.keep(LONG_TTL);
                Ownership leader = DistributedLock.of(client, name + "-leader")
                        .withTtl(LONG_TTL)
                        .lock()) {
            DistributedQueue<String> jobs = DistributedQueue.of(leader.keys().withLease(lease.id()), name)
                    .withTtl(LONG_TTL);
            List.of("a", "b", "c").forEach(jobs::add);
            try (Claim<String> completed = jobs.claim();
                    Claim<String> cancelled = jobs.claim();
                    Claim<String> fenced = jobs.claim()) {
                completed.complete(update -> update.put(name + "/result", "a"));
                keys.delete(cancelled.item().key());
                assertThatThrownBy(() -> cancelled.complete(update -> update.put(name + "/result", "b")))
                        .isInstanceOf(FencedException.class);
                leader.close();
                assertThatThrownBy(fenced::complete).isInstanceOf(FencedException.class);
            }
            assertThatThrownBy(jobs::claim).isInstanceOf(FencedException.class);
            lease.revoke();
        }
        assertThat(keys.getPrefix(name + "/")).extracting(Entry::value).containsExactly("a");
    }

    @Test
    void competingConsumersCompleteEachItemOnceAlthoughTheyAbandonSome() {
        IntStream.rangeClosed(1, 20).forEach(i -> jobs(client).add(String.valueOf(i)));

        Stream.generate(() -> client.async(() -> {
                    for (int attempt = 0; attempt < 10; attempt++) {
                        try (Claim<String> job = jobs(client).claim()) {
                            int number = Integer.parseInt(job.item().value());
                            if (attempt % 2 == 1) {
                                job.complete(
                                        NUMBER,
                                        update -> update.put(
                                                name + "/sum",
                                                update.get(name + "/sum").orElse(0) + number));
                            }
                        }
                    }
                    return true;
                }))
                .limit(4)
                .toList()
                .forEach(Checks::result);

        assertThat(keys.getPrefix(name + "/")).extracting(Entry::value).containsExactly("210");
    }

    @Test
    void aClaimWhoseResponseIsLostDoesNotBlockItsItem() throws InterruptedException {
        keys.put(name + "/1700000000000004711", "job");
        try (LossyProxy proxy = new LossyProxy(endpoint());
                EtcdClient unlucky = Checks.client(proxy.endpoint())) {
            proxy.dropResponseTo("4711", () -> keys.keys(name + "/").size() == 2);

            jobs(unlucky).tryClaim(LIMIT).orElseThrow().complete();

            assertThat(proxy.hasDropped()).isTrue();
            assertThat(keys.keys(name + "/")).isEmpty();
        }
    }

    @Test
    void aCompletionWhoseResponseIsLostIsAppliedOnce() throws InterruptedException {
        jobs(client).add("job");
        try (LossyProxy proxy = new LossyProxy(endpoint());
                EtcdClient unlucky = Checks.client(proxy.endpoint());
                Claim<String> job = jobs(unlucky).claim()) {
            proxy.dropResponseTo("/result", () -> keys.get(name + "/result").isPresent());
            Runnable complete = () -> job.complete(update -> update.put(name + "/result", "done"));

            if (deduplicatesWrites()) {
                complete.run();
            } else {
                assertThatThrownBy(complete::run)
                        .isInstanceOfSatisfying(
                                EtcdException.class,
                                failure -> assertThat(failure.retry()).isEqualTo(Retry.UNKNOWN_OUTCOME));
            }
            assertThatThrownBy(complete::run).isInstanceOf(FencedException.class);
            assertThat(proxy.hasDropped()).isTrue();
        }
        assertThat(keys.getPrefix(name + "/")).extracting(Entry::version).containsExactly(1L);
    }
}
