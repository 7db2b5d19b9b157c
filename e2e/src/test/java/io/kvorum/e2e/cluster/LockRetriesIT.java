package io.kvorum.e2e.cluster;

import static io.kvorum.e2e.fixtures.GrpcClient.bytes;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kvorum.api.error.ErrorCode;
import io.kvorum.api.error.StatusCode;
import io.kvorum.api.etcdserverpb.LeaseGrantRequest;
import io.kvorum.api.etcdserverpb.LeaseRevokeRequest;
import io.kvorum.api.v3electionpb.CampaignRequest;
import io.kvorum.api.v3lockpb.LockRequest;
import io.kvorum.client.EtcdClient;
import io.kvorum.client.error.EtcdException;
import io.kvorum.client.keys.Entry;
import io.kvorum.client.keys.Keys;
import io.kvorum.e2e.fixtures.Clusters;
import io.kvorum.testing.Await;
import io.kvorum.testing.TestCluster;
import io.kvorum.testing.TestMember;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Three real members, whose clients repeat Lock and Campaign calls that have timed out. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class LockRetriesIT {
    private static final long SEED = Long.getLong("kvorum.locks.seed", 1);
    private static final Duration LIMIT = Duration.ofSeconds(90);
    private static final Duration SHORT = Duration.ofMillis(300);
    private static final HttpClient HTTP =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private static final int CONTENDERS = 4;
    private static final int ACQUISITIONS = 40;

    private final ExecutorService threads = Executors.newCachedThreadPool();
    private TestCluster cluster;
    private EtcdClient client;

    enum Call {
        LOCK,
        CAMPAIGN,
        GATEWAY_LOCK
    }

    @BeforeAll
    void start(@TempDir Path directory) {
        cluster = Clusters.start(directory, 3);
        client = EtcdClient.to(List.of(cluster.endpoints().split(",")))
                .timeout(LIMIT)
                .build();
    }

    @AfterAll
    void stop() {
        threads.shutdownNow();
        client.close();
        cluster.close();
    }

    @ParameterizedTest
    @EnumSource
    void r366_theRepeatOfACallThatTimedOutOnAFreeLockStaysTheOnlyHolder(Call call) {
        String name = "free-" + call;
        long lease = grant();
        TestMember leader = cluster.leader();

        CompletableFuture<Void> repeat = whileNothingCommits(leader, () -> {
            assertThatThrownBy(() -> acquire(call, leader, name, lease, SHORT));
            return CompletableFuture.runAsync(() -> acquireAtLast(call, leader, name, lease), threads);
        });

        assertThat(repeat).succeedsWithin(LIMIT);
        requireOnlyHolder(call, leader, name, lease);
    }

    @ParameterizedTest
    @EnumSource
    void r366_aHolderWhoseRepeatTimesOutStaysTheOnlyHolder(Call call) {
        String name = "held-" + call;
        long lease = grant();
        TestMember leader = cluster.leader();
        acquireAtLast(call, leader, name, lease);

        var unused =
                whileNothingCommits(leader, () -> assertThatThrownBy(() -> acquire(call, leader, name, lease, SHORT)));

        requireOnlyHolder(call, leader, name, lease);
    }

    @Test
    @Tag("deep")
    void r366_holdersNeverOverlapWhileCallsTimeOutAndTheLeaderIsKilled() {
        AtomicInteger holders = new AtomicInteger();
        AtomicInteger acquisitions = new AtomicInteger();
        AtomicBoolean done = new AtomicBoolean();
        List<CompletableFuture<Void>> contenders = IntStream.range(0, CONTENDERS)
                .mapToObj(number -> CompletableFuture.runAsync(
                        () -> {
                            Random random = new Random(SEED + number);
                            while (!done.get()) {
                                holdOnce(random, holders);
                                acquisitions.incrementAndGet();
                            }
                        },
                        threads))
                .toList();
        Runnable awaitAcquisitions = () -> {
            int goal = acquisitions.get() + ACQUISITIONS;
            Await.until(
                    Duration.ofMinutes(3),
                    () -> goal + " acquisitions, of which there were " + acquisitions,
                    () -> acquisitions.get() >= goal || contenders.stream().anyMatch(CompletableFuture::isDone));
        };
        try {
            awaitAcquisitions.run();
            TestMember leader = cluster.leader();
            leader.kill();
            try {
                awaitAcquisitions.run();
            } finally {
                leader.start();
                cluster.awaitAgreement();
            }
        } finally {
            done.set(true);
        }
        contenders.forEach(contender -> assertThat(contender).succeedsWithin(LIMIT));
    }

    /** Each acquisition has its own lease, so a late release cannot remove the next one's key. */
    private void holdOnce(Random random, AtomicInteger holders) {
        long lease = grant();
        try {
            Call call = random.nextBoolean() ? Call.LOCK : Call.CAMPAIGN;
            // The timeouts begin below a write's latency, and grow until a call succeeds.
            for (long millis = 1; ; millis = Math.min(millis + 1 + random.nextLong(millis), 2_000)) {
                try {
                    acquire(call, cluster.member(1 + random.nextInt(3)), "busy", lease, Duration.ofMillis(millis));
                    break;
                } catch (EtcdException failure) {
                    if (Thread.currentThread().isInterrupted()) {
                        throw failure;
                    }
                }
            }
            try {
                assertThat(holders.incrementAndGet()).as("holders").isOne();
                var unused = atLast(() -> client.put("work", "done"));
                assertThat(queue("busy")).as("the queue").startsWith(lease);
            } finally {
                holders.decrementAndGet();
            }
        } finally {
            revoke(lease);
        }
    }

    /** A second client joins the queue behind whatever the clean-up has proposed, and wins only when the holder has left. */
    private void requireOnlyHolder(Call call, TestMember member, String name, long holder) {
        long waiter = grant();
        CompletableFuture<Void> waiting =
                CompletableFuture.runAsync(() -> acquireAtLast(call, member, name, waiter), threads);
        Await.until(() -> "the waiter's key", () -> queue(name).contains(waiter));

        assertThat(queue(name)).containsExactly(holder, waiter);
        assertThat(waiting).isNotDone();
        revoke(holder);
        assertThat(waiting).succeedsWithin(LIMIT);
    }

    private <T> T whileNothingCommits(TestMember leader, Supplier<T> action) {
        cluster.othersThan(leader).forEach(TestMember::pause);
        try {
            return action.get();
        } finally {
            cluster.othersThan(leader).forEach(TestMember::resume);
        }
    }

    private void acquireAtLast(Call call, TestMember member, String name, long lease) {
        var unused = atLast(() -> {
            acquire(call, member, name, lease, LIMIT);
            return true;
        });
    }

    private void acquire(Call call, TestMember member, String name, long lease, Duration timeout) {
        EtcdClient limited = client.at(member.endpoint()).within(timeout);
        switch (call) {
            case LOCK ->
                limited.lock()
                        .lock(LockRequest.newBuilder()
                                .setName(bytes(name))
                                .setLease(lease)
                                .build());
            case CAMPAIGN ->
                limited.election()
                        .campaign(CampaignRequest.newBuilder()
                                .setName(bytes(name))
                                .setLease(lease)
                                .build());
            case GATEWAY_LOCK -> {
                String encoded = Base64.getEncoder().encodeToString(name.getBytes(StandardCharsets.UTF_8));
                String body = "{\"name\": \"" + encoded + "\", \"lease\": \"" + lease + "\"}";
                HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(member.endpoint() + "/v3/lock/lock"))
                        .POST(HttpRequest.BodyPublishers.ofString(body));
                HttpResponse<String> response = HTTP.sendAsync(
                                request.timeout(timeout).build(), HttpResponse.BodyHandlers.ofString())
                        .join();
                if (response.statusCode() != 200) {
                    throw EtcdException.answered(StatusCode.UNKNOWN, response.body());
                }
            }
        }
    }

    /** The leases in the queue, oldest first. */
    private List<Long> queue(String name) {
        return atLast(() -> Keys.strings(client).getPrefix(name + "/")).stream()
                .sorted(Comparator.comparingLong(Entry::createRevision))
                .map(Entry::lease)
                .toList();
    }

    private long grant() {
        LeaseGrantRequest request = LeaseGrantRequest.newBuilder().setTTL(3_600).build();
        return atLast(() -> client.lease().leaseGrant(request)).getID();
    }

    private void revoke(long lease) {
        LeaseRevokeRequest request =
                LeaseRevokeRequest.newBuilder().setID(lease).build();
        var unused = atLast(() -> {
            try {
                return client.lease().leaseRevoke(request);
            } catch (EtcdException failure) {
                if (failure.is(ErrorCode.LEASE_NOT_FOUND)) {
                    return failure;
                }
                throw failure;
            }
        });
    }

    /** Repeats a request that an election has interrupted. */
    private static <T> T atLast(Supplier<T> request) {
        return Await.answer(LIMIT, () -> "a request to succeed", () -> {
            try {
                return Optional.of(request.get());
            } catch (EtcdException failure) {
                return Optional.empty();
            }
        });
    }
}
