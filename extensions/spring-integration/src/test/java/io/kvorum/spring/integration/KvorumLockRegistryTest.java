package io.kvorum.spring.integration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kvorum.client.EtcdClient;
import io.kvorum.client.error.FencedException;
import io.kvorum.client.keys.Keys;
import io.kvorum.server.Kvorum;
import io.kvorum.testing.Await;
import java.io.IOException;
import java.time.Duration;
import java.util.ConcurrentModificationException;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.core.task.support.TaskExecutorAdapter;
import org.springframework.integration.leader.Context;
import org.springframework.integration.leader.DefaultCandidate;
import org.springframework.integration.support.leader.LockRegistryLeaderInitiator;
import org.springframework.integration.util.CheckedRunnable;

/** Two registries stand for two processes. */
@SuppressWarnings("LockNotBeforeTry") // the order of locking and unlocking is what these tests check
@Tag("slow")
final class KvorumLockRegistryTest {
    private static final String PREFIX = "/locks/";
    private static final Duration LONG = Duration.ofMinutes(5);

    private final Kvorum server = Kvorum.embedded()
            .inMemory()
            .port(0)
            .clientOptions(options -> options.timeout(LONG))
            .start();
    private final EtcdClient client = server.client();
    private final KvorumLockRegistry registry = new KvorumLockRegistry(client, PREFIX, LONG);
    private final KvorumLockRegistry other = new KvorumLockRegistry(client, PREFIX, LONG);
    private final KvorumLock lock = registry.obtain("job");

    @AfterEach
    void nothingIsLeftBehind() {
        try (server) {
            assertThat(registry.activeLocks() + other.activeLocks()).isZero();
            awaitContenders(0);
        }
    }

    @Test
    void isReentrantAcrossInstancesAndReleasedByTheLastUnlock() {
        lock.lock();
        long token = lock.fencingToken();
        KvorumLock again = registry.obtain("job");
        assertThat(again.tryLock()).isTrue();
        assertThat(again.fencingToken()).isEqualTo(token);
        lock.unlock();
        KvorumLock rival = other.obtain("job");
        assertThat(rival.tryLock()).isFalse();
        again.unlock();
        assertThat(lock.isHeldByCurrentThread()).isFalse();
        assertThat(rival.tryLock()).isTrue();
        assertThat(rival.fencingToken()).isGreaterThan(token);
        rival.unlock();
    }

    @Test
    void belongsToTheThreadThatAcquiredIt() throws Exception {
        lock.lock();
        inThread(() -> {
                    assertThat(lock.tryLock()).isFalse();
                    assertThat(lock.tryLock(1, TimeUnit.MILLISECONDS)).isFalse();
                    assertThatThrownBy(lock::unlock).isInstanceOf(IllegalMonitorStateException.class);
                    return assertThatThrownBy(lock::fencingToken).isInstanceOf(IllegalMonitorStateException.class);
                })
                .get();
        lock.unlock();
    }

    @Test
    void excludesThreadsAndProcesses() throws Exception {
        List<FutureTask<Boolean>> workers = Stream.of(registry, registry, other, other)
                .map(locks -> inThread(() -> {
                    for (int i = 0; i < 10; i++) {
                        locks.executeLocked(
                                "job", () -> client.put("log", client.get("log").orElse("") + "x"));
                    }
                    return true;
                }))
                .toList();
        for (FutureTask<Boolean> worker : workers) {
            worker.get();
        }
        assertThat(client.get("log")).contains("x".repeat(40));
    }

    @Test
    void differentKeysNeverContend() {
        List<KvorumLock> locks = Stream.of("orders/1", "orders%2F1", "orders", "")
                .map(registry::obtain)
                .toList();
        locks.forEach(each -> assertThat(each.tryLock()).as("%s", each).isTrue());
        locks.forEach(KvorumLock::unlock);
    }

    @Test
    void executeLockedTimesOutOrReturnsTheResult() throws Exception {
        lock.lock();
        assertThatThrownBy(() -> other.executeLocked("job", Duration.ofMillis(1), () -> "result"))
                .isInstanceOf(TimeoutException.class);
        lock.unlock();
        assertThat(other.executeLocked("job", Duration.ofSeconds(Long.MAX_VALUE), () -> "result"))
                .isEqualTo("result");
    }

    @Test
    void anInterruptEndsLockInterruptibly() {
        lock.lock();
        FutureTask<String> waiting = new FutureTask<>(() -> other.executeLocked("job", () -> "acquired"));
        Thread thread = new Thread(waiting);
        thread.start();
        awaitContenders(2);
        thread.interrupt();
        assertThatThrownBy(waiting::get).hasCauseInstanceOf(InterruptedException.class);
        awaitContenders(1);
        lock.unlock();
    }

    @Test
    void lockAndUnlockIgnoreAnInterruptAndKeepItsStatus() throws Exception {
        lock.lock();
        FutureTask<Boolean> waiting = new FutureTask<>(() -> {
            other.obtain("job").lock();
            other.obtain("job").unlock();
            return Thread.interrupted();
        });
        Thread thread = new Thread(waiting);
        thread.start();
        awaitContenders(2);
        thread.interrupt();
        lock.unlock();
        assertThat(waiting.get()).isTrue();
        assertThat(contenders()).isZero();
    }

    @Test
    void aLostLockIsReportedFencedAndCanBeAcquiredAgain() {
        lock.lock();
        lock.lock();
        lock.keys().put("data", "held");
        loseLock();
        assertThatThrownBy(() -> lock.keys().put("data", "lost")).isInstanceOf(FencedException.class);
        assertThatThrownBy(lock::tryLock).isInstanceOf(ConcurrentModificationException.class);
        lock.unlock();
        assertThatThrownBy(lock::unlock)
                .isInstanceOf(ConcurrentModificationException.class)
                .hasMessageContaining("/locks/job was lost");
        assertThat(lock.tryLock()).isTrue();
        lock.unlock();
        assertThat(client.get("data")).contains("held");
    }

    @Test
    void aLossDoesNotHideTheFailureOfTheAction() {
        CheckedRunnable<IOException> action = () -> {
            loseLock();
            throw new IOException("from the action");
        };
        assertThatThrownBy(() -> registry.executeLocked("job", action))
                .isInstanceOfSatisfying(
                        IOException.class,
                        failure -> assertThat(failure.getSuppressed())
                                .hasExactlyElementsOfTypes(ConcurrentModificationException.class));
    }

    @Test
    void springsLeaderElectionNoticesALossAndIsElectedAgain() {
        List<String> events = new CopyOnWriteArrayList<>();
        var initiator = new LockRegistryLeaderInitiator(registry, new DefaultCandidate("id", "job") {
            @Override
            public void onGranted(Context context) {
                events.add("granted");
            }

            @Override
            public void onRevoked(Context context) {
                events.add("revoked");
            }
        });
        initiator.start();
        try {
            Await.until(() -> "the election", () -> !events.isEmpty());
            deleteContenders();
            Await.until(() -> "a second election after " + events, () -> events.size() >= 3);
            assertThat(events).containsExactly("granted", "revoked", "granted");
        } finally {
            initiator.stop();
        }
        Await.until(() -> "the release", () -> events.size() == 4);
    }

    @Test
    void anIdleCandidateWritesNothing() {
        AtomicInteger attempts = new AtomicInteger();
        var initiator = new LockRegistryLeaderInitiator(other, new DefaultCandidate("id", "job"));
        ExecutorService candidate = Executors.newSingleThreadExecutor();
        initiator.setTaskExecutor(new TaskExecutorAdapter(candidate));
        initiator.setHeartBeatMillis(20);
        initiator.setPublishFailedEvents(true);
        initiator.setApplicationEventPublisher(event -> attempts.incrementAndGet());
        lock.lock();
        initiator.start();
        try {
            Await.until(() -> "three attempts", () -> attempts.get() >= 3);
            assertThat(Keys.strings(client).getPrefix(PREFIX).revision()).isEqualTo(lock.fencingToken());
        } finally {
            initiator.stop();
            // The number of active locks is also 0 between two attempts.
            candidate.shutdown();
            Await.until(() -> "the candidate to stop", candidate::isTerminated);
            lock.unlock();
        }
    }

    @Test
    void rejectsWhatItCannotSupport() {
        assertThatThrownBy(lock::newCondition).isInstanceOf(UnsupportedOperationException.class);
        assertThatThrownBy(() -> registry.obtain(1)).hasMessageContaining("must be a String");
        assertThatThrownBy(() -> new KvorumLockRegistry(client, PREFIX, Duration.ofMillis(999)))
                .hasMessageContaining("at least 1 second");
    }

    private void loseLock() {
        deleteContenders();
        Await.until(() -> "the loss of the lock", () -> !lock.isHeldByCurrentThread());
    }

    private void deleteContenders() {
        Keys.strings(client).deletePrefix(PREFIX);
    }

    private long contenders() {
        return Keys.strings(client).getPrefix(PREFIX).size();
    }

    private void awaitContenders(int count) {
        Await.until(() -> count + " keys under " + PREFIX, () -> contenders() == count);
    }

    private static <T> FutureTask<T> inThread(Callable<T> work) {
        FutureTask<T> task = new FutureTask<>(work);
        new Thread(task).start();
        return task;
    }
}
