package io.kvorum.e2e.client.recipe;

import static io.kvorum.e2e.client.recipe.Checks.LONG_TTL;
import static io.kvorum.e2e.client.recipe.Checks.awaitQueue;
import static io.kvorum.e2e.client.recipe.Checks.next;
import static io.kvorum.e2e.client.recipe.Checks.queue;
import static io.kvorum.e2e.client.recipe.Checks.result;
import static io.kvorum.e2e.client.recipe.Checks.revoke;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kvorum.api.etcdserverpb.LeaseLeasesRequest;
import io.kvorum.client.EtcdClient;
import io.kvorum.client.KeptLease;
import io.kvorum.client.error.EtcdException;
import io.kvorum.client.error.FencedException;
import io.kvorum.client.error.LeaseLostException;
import io.kvorum.client.keys.Entry;
import io.kvorum.client.keys.Keys;
import io.kvorum.client.recipe.Candidacy;
import io.kvorum.client.recipe.DistributedLock;
import io.kvorum.client.recipe.DistributedReadWriteLock;
import io.kvorum.client.recipe.DistributedReentrantLock;
import io.kvorum.client.recipe.DistributedSemaphore;
import io.kvorum.client.recipe.Leader;
import io.kvorum.client.recipe.LeaderElection;
import io.kvorum.client.recipe.Ownership;
import io.kvorum.client.recipe.Subscription;
import io.kvorum.e2e.fixtures.Programs;
import io.kvorum.testing.Await;
import io.kvorum.testing.ChildProcess;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Locks, semaphores and elections against one server. */
abstract class QueueRecipesContract extends ClaimsContract {
    private DistributedLock lock() {
        return DistributedLock.of(client, name).withTtl(LONG_TTL);
    }

    private int leases() {
        return client.lease()
                .leaseLeases(LeaseLeasesRequest.getDefaultInstance())
                .getLeasesCount();
    }

    @Test
    void aLockIsGrantedInOrderWithGrowingTokens() throws InterruptedException {
        int leases = leases();
        Ownership first = lock().lock();
        CompletableFuture<Ownership> second = lock().lockAsync();
        awaitQueue(client, name, 2);
        CompletableFuture<Ownership> third = lock().lockAsync();
        awaitQueue(client, name, 3);
        assertThat(second).isNotDone();

        first.close();
        assertThat(result(second).fencingToken()).isGreaterThan(first.fencingToken());
        assertThat(third).isNotDone();
        result(second).close();
        result(third).close();

        assertThat(first.isHeld()).isFalse();
        assertThat(first.lost()).isNotDone();
        assertThat(queue(client, name)).isEmpty();
        assertThat(leases()).isEqualTo(leases);
    }

    @Test
    void threadsOfOneJvmExcludeEachOther() {
        DistributedLock shared = lock();
        int[] unsynchronized = new int[1];
        AtomicInteger inside = new AtomicInteger();
        List<CompletableFuture<Boolean>> threads = IntStream.range(0, 4)
                .mapToObj(thread -> client.async(() -> {
                    for (int i = 0; i < 5; i++) {
                        try (Ownership held = shared.lock()) {
                            assertThat(inside.incrementAndGet()).isOne();
                            held.keys().put(name + "-count", Integer.toString(++unsynchronized[0]));
                            inside.decrementAndGet();
                        }
                    }
                    return true;
                }))
                .toList();
        threads.forEach(Checks::result);
        assertThat(keys.get(name + "-count")).contains("20");
    }

    @Test
    void aWaiterThatGivesUpLeavesTheQueue() throws InterruptedException {
        try (Ownership held = lock().tryLock(Duration.ZERO).orElseThrow()) {
            assertThat(lock().tryLock(Duration.ZERO))
                    .as("the lock is not reentrant")
                    .isEmpty();
            assertThat(lock().tryLock(Duration.ofMillis(100))).isEmpty();
            assertThat(queue(client, name)).hasSize(1);

            CompletableFuture<Ownership> cancelled = lock().lockAsync();
            awaitQueue(client, name, 2);
            cancelled.cancel(false);
            awaitQueue(client, name, 1);

            Thread waiter = Thread.currentThread();
            CompletableFuture<Void> interrupter = CompletableFuture.runAsync(
                    () -> {
                        awaitQueue(client, name, 2);
                        waiter.interrupt();
                    },
                    task -> new Thread(task).start());
            assertThatThrownBy(() -> lock().tryLock(Duration.ofSeconds(Long.MAX_VALUE)))
                    .isInstanceOf(InterruptedException.class);
            result(interrupter);
            assertThat(queue(client, name)).extracting(Entry::key).containsExactly(held.key());
        }
    }

    @Test
    void pollingAHeldLockWritesNothing() throws InterruptedException {
        DistributedSemaphore one =
                DistributedSemaphore.of(client, name + "-semaphore", 1).withTtl(LONG_TTL);
        try (Ownership held = lock().lock();
                Ownership permit = one.acquire()) {
            for (Duration timeout : List.of(Duration.ZERO, Duration.ofMillis(50))) {
                assertThat(lock().tryLock(timeout)).isEmpty();
                assertThat(one.tryAcquire(timeout)).isEmpty();
            }
            assertThat(keys.getPrefix(name).revision()).isEqualTo(permit.fencingToken());
        }
    }

    @Test
    void aPollingCallerGetsALockThatIsReleasedInTime() throws InterruptedException {
        Ownership held = lock().lock();
        CompletableFuture<Thread> caller = new CompletableFuture<>();
        CompletableFuture<Ownership> polling = client.async(() -> {
            caller.complete(Thread.currentThread());
            return lock().tryLock(LONG_TTL.dividedBy(2)).orElseThrow();
        });
        Await.until(() -> "the caller to wait", () -> result(caller).getState() == Thread.State.WAITING);
        held.close();
        result(polling).close();
    }

    @Test
    void readersShareALockAndDoNotOvertakeAWriter() throws InterruptedException {
        DistributedReadWriteLock lock =
                DistributedReadWriteLock.of(client, name).withTtl(LONG_TTL);
        Ownership first = lock.readLock().lock();
        Ownership second = lock.readLock().tryLock(Duration.ZERO).orElseThrow();
        assertThat(lock.writeLock().tryLock(Duration.ZERO)).isEmpty();
        CompletableFuture<Ownership> writer = lock.writeLock().lockAsync();
        awaitQueue(client, name, 3);
        List<CompletableFuture<Ownership>> readers =
                List.of(lock.readLock().lockAsync(), lock.readLock().lockAsync());
        awaitQueue(client, name, 5);

        second.close();
        assertThat(lock.readLock().tryLock(Duration.ZERO)).isEmpty();
        assertThat(writer).isNotDone();
        first.close();
        assertThat(result(writer).isHeld()).isTrue();
        assertThat(readers).noneMatch(CompletableFuture::isDone);
        result(writer).close();
        readers.stream().map(Checks::result).toList().forEach(Ownership::close);
        assertThat(queue(client, name)).isEmpty();
    }

    @Test
    @SuppressWarnings("LockNotBeforeTry") // the order of locking and unlocking is what this test checks
    void aReentrantLockBelongsToItsThreadUntilTheLastUnlock() throws InterruptedException {
        DistributedReentrantLock lock = DistributedReentrantLock.of(client, name, LONG_TTL);
        lock.lock();
        Ownership held = lock.ownership();
        assertThat(lock.tryLock()).isTrue();
        assertThat(lock.holdCount()).isEqualTo(2);
        assertThat(result(client.<Boolean>async(lock::tryLock))).isFalse();
        assertThatThrownBy(() -> result(client.async(lock::ownership)))
                .hasCauseInstanceOf(IllegalMonitorStateException.class);
        lock.unlock();
        assertThat(lock.ownership()).isSameAs(held);
        assertThat(lock().tryLock(Duration.ZERO)).isEmpty();
        lock.unlock();
        assertThat(queue(client, name)).isEmpty();
    }

    @Test
    void aLossInterruptsAnElectedCallbackThatBlocks() {
        BlockingQueue<String> calls = new LinkedBlockingQueue<>();
        AtomicBoolean blocks = new AtomicBoolean(true);
        Consumer<Ownership> onElected = term -> {
            try {
                if (blocks.getAndSet(false)) {
                    keys.delete(term.key());
                    calls.add(new CountDownLatch(1).await(1, TimeUnit.MINUTES) ? "released" : "timed out");
                }
            } catch (InterruptedException | EtcdException interrupted) {
                calls.add("interrupted");
            }
        };
        Runnable onLost = () -> calls.add("lost, interrupted: " + Thread.interrupted());
        try (Candidacy candidacy =
                LeaderElection.of(client, name).withTtl(LONG_TTL).join("ann", onElected, onLost)) {
            assertThat(List.of(next(calls), next(calls))).containsExactly("interrupted", "lost, interrupted: false");
            Await.until(() -> "the next term", candidacy::isLeader);
        }
    }

    @Test
    void aLostLockIsSignalledAndItsWritesAreRejected() throws InterruptedException {
        try (Ownership held = lock().lock()) {
            Keys<String, String> guarded = held.keys();
            assertThat(guarded.put(name + "-data", "mine"))
                    .isEqualTo(keys.entry(name + "-data").orElseThrow().modRevision());
            assertThat(guarded.compareAndSet(name + "-data", "other", "x")).isFalse();

            keys.delete(held.key());
            result(held.lost().thenRun(held::close));

            assertThat(held.isHeld()).isFalse();
            assertThatThrownBy(() -> guarded.put(name + "-data", "late")).isInstanceOf(FencedException.class);
            assertThatThrownBy(() -> guarded.delete(name + "-data")).isInstanceOf(FencedException.class);
            assertThatThrownBy(() -> guarded.transaction()
                            .ifAbsent(name + "-data")
                            .otherwise()
                            .put(name + "-data", "late")
                            .commit())
                    .isInstanceOf(FencedException.class);
            assertThat(keys.get(name + "-data")).contains("mine");
        }
    }

    /** etcd's Lock and Campaign calls can report success to such a waiter. */
    @Test
    void aWaiterWhoseLeaseIsGoneJoinsAgainAndIsNotMistakenForTheOwner() throws InterruptedException {
        Ownership first = lock().lock();
        CompletableFuture<Ownership> waiter = lock().lockAsync();
        Entry<String, String> revoked = awaitQueue(client, name, 2).get(1);
        revoke(client, revoked.lease());
        first.close();
        try (Ownership second = result(waiter)) {
            assertThat(second.key()).isNotEqualTo(revoked.key());
            assertThat(queue(client, name)).extracting(Entry::key).containsExactly(second.key());
        }
    }

    @Test
    void theCallersLeaseIsNeitherRevokedNorReplaced() throws InterruptedException {
        KeptLease lease = client.keep(LONG_TTL);
        Ownership first = lock().lock(lease);
        assertThatThrownBy(() -> lock().lock(lease)).isInstanceOf(IllegalStateException.class);
        assertThat(queue(client, name))
                .extracting(Entry::key)
                .containsExactly(name + "/" + Long.toHexString(lease.id()));
        first.close();
        try (Ownership again = lock().lock(lease)) {
            assertThatThrownBy(() -> first.keys().put(name, "same key, earlier ownership"))
                    .isInstanceOf(FencedException.class);
        }
        try (Ownership other = lock().lock()) {
            CompletableFuture<Ownership> waiter = client.async(() -> lock().lock(lease));
            awaitQueue(client, name, 2);
            lease.revoke();
            assertThatThrownBy(() -> result(waiter)).hasCauseInstanceOf(LeaseLostException.class);
        }
    }

    @Test
    void closingTheClientEndsWaitersAndOwners() throws InterruptedException {
        EtcdClient closing = Checks.client(endpoint());
        Ownership held = DistributedLock.of(closing, name).withTtl(LONG_TTL).lock();
        CompletableFuture<Ownership> waiter =
                DistributedLock.of(closing, name).withTtl(LONG_TTL).lockAsync();
        List<Entry<String, String>> contenders = awaitQueue(client, name, 2);
        closing.close();
        result(held.lost());
        assertThatThrownBy(() -> result(waiter)).hasCauseInstanceOf(EtcdException.class);
        contenders.forEach(contender -> revoke(client, contender.lease()));
    }

    @Test
    void locksIgnoreNestedNames() throws InterruptedException {
        DistributedReadWriteLock outer = DistributedReadWriteLock.of(client, name);
        DistributedLock inner = DistributedLock.of(client, name + "/a").withTtl(LONG_TTL);
        try (Ownership nested = inner.lock();
                KeptLease lease = client.keep(LONG_TTL)) {
            outer.readLock().tryLock(Duration.ZERO).orElseThrow().close();
            outer.writeLock().lock(lease).close();
        }
        Ownership holder = outer.writeLock().withTtl(LONG_TTL).lock();
        try (Ownership nested = inner.lock()) {
            assertThat(outer.writeLock().tryLock(Duration.ZERO)).isEmpty();
            CompletableFuture<Ownership> waiter =
                    outer.writeLock().withTtl(LONG_TTL).lockAsync();
            awaitQueue(client, name, 3);
            assertThat(waiter).isNotDone();
            holder.close();
            result(waiter).close();
        }
    }

    @Test
    void aSemaphoreCountsItsOwnPermitsBehindThoseOfANestedName() throws InterruptedException {
        DistributedSemaphore outer = DistributedSemaphore.of(client, name, 2).withTtl(LONG_TTL);
        DistributedSemaphore inner =
                DistributedSemaphore.of(client, name + "/a", 3).withTtl(LONG_TTL);
        try (Ownership first = outer.acquire();
                Ownership nested = inner.acquire();
                Ownership alsoNested = inner.acquire();
                Ownership second = outer.tryAcquire(Duration.ZERO).orElseThrow()) {
            assertThat(outer.tryAcquire(Duration.ZERO)).isEmpty();
            for (int permits : List.of(1, 3)) {
                assertThatThrownBy(() ->
                                DistributedSemaphore.of(client, name, permits).acquire())
                        .hasMessageContaining("the same number");
            }
        }
    }

    @Test
    void theLeaderOfANestedElectionIsNotReported() throws InterruptedException {
        LeaderElection outer = LeaderElection.of(client, name).withTtl(LONG_TTL);
        BlockingQueue<String> seen = new LinkedBlockingQueue<>();
        try (Ownership nested =
                        LeaderElection.of(client, name + "/a").withTtl(LONG_TTL).campaign("nested");
                Subscription observer = outer.observe(
                        leader -> seen.add(leader.map(Leader::value).orElse("none")))) {
            assertThat(outer.leader()).isEmpty();
            assertThat(next(seen)).isEqualTo("none");
            try (Ownership own = outer.campaign("own")) {
                assertThat(outer.leader().map(Leader::value)).contains("own");
                assertThat(next(seen)).isEqualTo("own");
            }
        }
    }

    @Test
    void aSemaphoreAdmitsItsPermitsInOrder() throws InterruptedException {
        DistributedSemaphore two = DistributedSemaphore.of(client, name, 2).withTtl(LONG_TTL);
        Ownership first = two.acquire();
        Ownership second = two.acquire();
        assertThat(two.tryAcquire(Duration.ZERO)).isEmpty();
        CompletableFuture<Ownership> third = two.acquireAsync();
        awaitQueue(client, name, 3);
        CompletableFuture<Ownership> fourth = two.acquireAsync();
        List<Entry<String, String>> contenders = awaitQueue(client, name, 4);

        second.close();
        assertThat(result(third).isHeld()).isTrue();
        assertThat(fourth).isNotDone();
        revoke(client, contenders.get(0).lease());
        assertThat(result(fourth).isHeld()).isTrue();
        result(first.lost());

        assertThatThrownBy(() -> DistributedSemaphore.of(client, name, 3).acquire())
                .hasMessageContaining("the same number");
        result(third).close();
        result(fourth).close();
        assertThat(queue(client, name)).isEmpty();
    }

    @Test
    void candidatesTakeTurnsAndJoinAgain() {
        LeaderElection election = LeaderElection.of(client, name).withTtl(LONG_TTL);
        BlockingQueue<String> calls = new LinkedBlockingQueue<>();
        BlockingQueue<String> observed = new LinkedBlockingQueue<>();
        try (Subscription observer = election.observe(
                        leader -> observed.add(leader.map(Leader::value).orElse("none")));
                Candidacy ann = election.join("ann", term -> calls.add("+ann"), () -> calls.add("-ann"))) {
            assertThat(next(calls)).isEqualTo("+ann");
            // An observer that reloads skips intermediate leaders, so each one is awaited before the next change.
            assertThat(List.of(next(observed), next(observed))).containsExactly("none", "ann");
            Candidacy bob = election.join("bob", term -> calls.add("+bob"), () -> calls.add("-bob"));
            revoke(client, awaitQueue(client, name, 2).get(0).lease());

            assertThat(List.of(next(calls), next(calls))).containsExactlyInAnyOrder("-ann", "+bob");
            assertThat(ann.isLeader()).isFalse();
            assertThat(election.leader().orElseThrow().fencingToken())
                    .isEqualTo(bob.leadership().orElseThrow().fencingToken());
            assertThat(awaitQueue(client, name, 2)).extracting(Entry::value).containsExactly("bob", "ann");
            assertThat(next(observed)).isEqualTo("bob");

            bob.close();
            assertThat(List.of(next(calls), next(calls)))
                    .as("onLost precedes the next election")
                    .containsExactly("-bob", "+ann");
            assertThat(next(observed)).isEqualTo("ann");
        }
        assertThat(calls).containsExactly("-ann");
        assertThat(election.leader()).isEmpty();
    }

    @Test
    void aLeaderThatFailsToStartResignsAndJoinsAgain() {
        BlockingQueue<String> calls = new LinkedBlockingQueue<>();
        AtomicBoolean fails = new AtomicBoolean(true);
        Consumer<Ownership> onElected = term -> {
            Thread.currentThread().setUncaughtExceptionHandler((thread, failure) -> calls.add("reported"));
            if (fails.getAndSet(false)) {
                throw new IllegalStateException("planned");
            }
            calls.add("started");
        };
        try (Candidacy candidacy =
                LeaderElection.of(client, name).withTtl(LONG_TTL).join("ann", onElected, () -> calls.add("stopped"))) {
            assertThat(Stream.generate(() -> next(calls)).limit(3)).containsExactly("reported", "stopped", "started");
        }
    }

    @Test
    @Tag("slow")
    void etcdctlSharesTheQueuesOfLocksAndElections(@TempDir Path directory) throws InterruptedException {
        Programs.require("etcdctl"); // before the lock is taken: a skipped test would never release it
        Ownership held = lock().lock();
        try (ChildProcess waiter = etcdctl(directory, "lock", name)) {
            Entry<String, String> theirs = awaitQueue(client, name, 2).get(1);
            assertThat(waiter.log()).doesNotContain(theirs.key());
            held.close();
            Await.until(waiter::log, () -> waiter.log().contains(theirs.key()));
            assertThat(lock().tryLock(Duration.ZERO)).isEmpty();
            revoke(client, theirs.lease());
        }
        LeaderElection election = LeaderElection.of(client, name).withTtl(LONG_TTL);
        try (ChildProcess leader = etcdctl(directory, "elect", name, "go")) {
            Entry<String, String> theirs = awaitQueue(client, name, 1).get(0);
            CompletableFuture<Ownership> candidate = election.campaignAsync("java");
            awaitQueue(client, name, 2);
            assertThat(election.leader().map(Leader::value)).contains("go");
            revoke(client, theirs.lease());
            result(candidate).close();
        }
    }

    private ChildProcess etcdctl(Path directory, String... arguments) {
        List<String> command = new ArrayList<>(
                List.of(Programs.require("etcdctl").toString(), "--endpoints=" + endpoint(), "--dial-timeout=60s"));
        command.addAll(List.of(arguments));
        return ChildProcess.start(command, directory, directory.resolve(arguments[0] + ".log"), Map.of());
    }
}
