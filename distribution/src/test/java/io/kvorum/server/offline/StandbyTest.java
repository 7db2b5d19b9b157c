package io.kvorum.server.offline;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.kvorum.api.error.StatusCode;
import io.kvorum.api.etcdserverpb.HashKVRequest;
import io.kvorum.api.etcdserverpb.LeaseGrantRequest;
import io.kvorum.api.etcdserverpb.LeaseKeepAliveRequest;
import io.kvorum.api.etcdserverpb.LeaseTimeToLiveRequest;
import io.kvorum.api.etcdserverpb.MemberAddRequest;
import io.kvorum.api.etcdserverpb.MemberListRequest;
import io.kvorum.api.etcdserverpb.PutRequest;
import io.kvorum.api.etcdserverpb.RangeRequest;
import io.kvorum.api.etcdserverpb.StatusRequest;
import io.kvorum.api.etcdserverpb.StatusResponse;
import io.kvorum.api.etcdserverpb.WatchCreateRequest;
import io.kvorum.api.etcdserverpb.WatchResponse;
import io.kvorum.client.EtcdClient;
import io.kvorum.client.Watcher;
import io.kvorum.client.error.EtcdException;
import io.kvorum.server.Kvorum;
import io.kvorum.server.TestTimeouts;
import io.kvorum.tck.Await;
import java.io.File;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A primary, its archive in a directory, and a standby, all in this process. */
@Tag("slow")
final class StandbyTest {
    private static final ByteString KEY = ByteString.copyFromUtf8("key");
    private static final RangeRequest STALE_READ =
            RangeRequest.newBuilder().setKey(KEY).setSerializable(true).build();

    @TempDir
    Path directory;

    private final List<Kvorum> servers = new ArrayList<>();

    @AfterEach
    void stop() {
        servers.forEach(Kvorum::close);
    }

    private Kvorum.Builder member(String name) {
        return Kvorum.embedded()
                .clientOptions(TestTimeouts::extend)
                .dataDirectory(directory.resolve(name))
                .setting("name", name)
                .port(0);
    }

    private Kvorum start(Kvorum.Builder builder) {
        Kvorum server = builder.start();
        servers.add(server);
        return server;
    }

    private Kvorum.Builder archiving() {
        return member("primary")
                .setting("bcrypt-cost", "4")
                .setting("archive", directory.resolve("archive").toUri().toString())
                .setting("archive-interval", "10ms");
    }

    private Kvorum.Builder following() {
        return member("standby")
                .setting("standby-of", directory.resolve("archive").toUri().toString())
                .setting("standby-interval", "10ms");
    }

    private void ctl(Kvorum server, String line) {
        CommandRun.ctl(directory, "--endpoints=" + server.clientEndpoint() + " " + line);
    }

    private static void awaitStatus(EtcdClient client, Predicate<StatusResponse> condition) {
        Await.until(
                () -> condition.test(client.maintenance().status(StatusRequest.getDefaultInstance())),
                60,
                "the standby");
    }

    private static void awaitRevision(EtcdClient client, long revision) {
        awaitStatus(client, status -> status.getHeader().getRevision() >= revision);
    }

    private static int hash(Kvorum server) {
        return server.client()
                .maintenance()
                .hashKV(HashKVRequest.getDefaultInstance())
                .getHash();
    }

    private static Watcher watch(Kvorum server, long revision) {
        return server.client()
                .watch(WatchCreateRequest.newBuilder()
                        .setKey(KEY)
                        .setStartRevision(revision)
                        .build());
    }

    private static long nextRevision(Watcher watcher) {
        WatchResponse response = watcher.next();
        return response.getEventsCount() == 0 && !response.getCanceled()
                ? nextRevision(watcher)
                : response.getEvents(0).getKv().getModRevision();
    }

    private static void assertRefused(ThrowingCallable call) {
        assertThatThrownBy(call).isInstanceOfSatisfying(EtcdException.class, refusal -> {
            assertThat(refusal.status()).isEqualTo(StatusCode.FAILED_PRECONDITION);
            assertThat(refusal.text()).startsWith("this server is a standby");
        });
    }

    @Test
    void servesReadsWatchesLeasesAndLoginsAndRefusesTheRest() {
        Kvorum primary = start(archiving());
        primary.client()
                .lease()
                .leaseGrant(LeaseGrantRequest.newBuilder().setID(7).setTTL(600).build());
        Kvorum standby = start(following());
        EtcdClient client = standby.client();
        try (Watcher watcher = watch(standby, 2)) {
            primary.client()
                    .kv()
                    .put(PutRequest.newBuilder().setKey(KEY).setLease(7).build());
            assertThat(nextRevision(watcher)).isEqualTo(2);
        }

        assertThat(client.kv().range(STALE_READ).getKvsList())
                .isEqualTo(primary.client().kv().range(STALE_READ).getKvsList());
        assertThat(client.lease()
                        .leaseTimeToLive(LeaseTimeToLiveRequest.newBuilder()
                                .setID(7)
                                .setKeys(true)
                                .build())
                        .getKeysList())
                .containsExactly(KEY);
        assertRefused(() -> client.put("key", "value"));
        assertRefused(() -> client.get("key"));
        assertRefused(() -> client.lease()
                .leaseKeepAlive(LeaseKeepAliveRequest.newBuilder().setID(7).build()));
        assertRefused(() -> client.cluster()
                .memberAdd(MemberAddRequest.newBuilder()
                        .addPeerURLs("http://127.0.0.1:1")
                        .build()));

        ctl(primary, "user add root:secret");
        ctl(primary, "user grant-role root root");
        ctl(primary, "auth enable");
        ctl(primary, "--user=root:secret put key guarded");
        Await.until(() -> requiresLogin(client), 60, "authentication on the standby");
        try (EtcdClient root = TestTimeouts.extend(EtcdClient.to(List.of(standby.clientEndpoint())))
                        .user("root", "secret")
                        .build();
                EtcdClient guesser = TestTimeouts.extend(EtcdClient.to(List.of(standby.clientEndpoint())))
                        .user("root", "guess")
                        .build()) {
            awaitRevision(root, 3);
            assertThat(root.kv().range(STALE_READ).getKvs(0).getValue().toStringUtf8())
                    .isEqualTo("guarded");
            assertThatThrownBy(() -> guesser.kv().range(STALE_READ)).hasMessageContaining("authentication failed");
        }
        ctl(standby, "--user=root:secret user list");
    }

    private static boolean requiresLogin(EtcdClient client) {
        try {
            client.kv().range(STALE_READ);
            return false;
        } catch (EtcdException refused) {
            return refused.text().contains("user name is empty");
        }
    }

    @Test
    void survivesRestartsGapsAndRetention() throws IOException {
        Kvorum primary = start(archiving());
        Kvorum standby = start(following());
        awaitRevision(standby.client(), primary.client().put("key", "first"));
        standby.close();
        primary.client().put("key", "while the standby is down");
        primary.close();
        standby = start(following());
        assertThat(standby.client().kv().range(STALE_READ).getHeader().getRevision())
                .isEqualTo(3);

        try (Watcher watcher = watch(standby, 4)) {
            Kvorum withoutArchive = start(member("primary"));
            withoutArchive.client().put("key", "in a gap");
            withoutArchive.close();
            primary = start(archiving().setting("archive-base-interval", "100ms"));
            assertThat(nextRevision(watcher)).isEqualTo(4);
        }

        standby.close();
        EtcdClient writer = primary.client();
        Await.until(() -> writer.put("key", "more") > 0 && newestBaseRevision() > 4, 60, "a new base snapshot");
        long newest = writer.put("key", "last");
        int expected = hash(primary);
        primary.close();
        for (File segment : objects("log")) {
            if (revisionOf(segment) <= newestBaseRevision()) {
                Files.delete(segment.toPath());
            }
        }
        standby = start(following());
        awaitRevision(standby.client(), newest);
        assertThat(hash(standby)).isEqualTo(expected);
    }

    /** A gap would need a second base snapshot, and would cancel the standby's watcher. */
    @Test
    void followsAPrimaryThatReclaimsSpace() {
        UnaryOperator<Kvorum.Builder> reclaiming = builder -> builder.setting("quota-backend-bytes", "8388608")
                .setting("auto-reclaim", "true")
                .setting("auto-reclaim-retention", "0s");
        Kvorum primary = start(reclaiming.apply(archiving()));
        Kvorum standby = start(reclaiming.apply(following()));
        try (Watcher watcher = watch(standby, 2)) {
            for (int i = 0; i < 300; i++) {
                long revision = primary.client().put("key", "v".repeat(40_000));
                assertThat(nextRevision(watcher)).isEqualTo(revision);
            }
        }

        Await.until(() -> hash(standby) == hash(primary), 60, "the same history on the standby");
        assertThatThrownBy(() -> standby.client()
                        .kv()
                        .range(STALE_READ.toBuilder().setRevision(2).build()))
                .hasMessageContaining("compacted");
        assertThat(objects("base")).hasSize(1);
    }

    /** The objects of one kind in all timelines. */
    private List<File> objects(String kind) {
        return objects(directory.resolve("archive"), kind);
    }

    private static List<File> objects(Path archive, String kind) {
        return children(archive.toFile())
                .flatMap(StandbyTest::children)
                .flatMap(timeline -> children(new File(timeline, kind)))
                .filter(object -> object.getName().matches("[\\d-]+"))
                .toList();
    }

    private static Stream<File> children(File folder) {
        return Stream.ofNullable(folder.listFiles()).flatMap(Stream::of);
    }

    private long newestBaseRevision() {
        return objects("base").stream().mapToLong(StandbyTest::revisionOf).max().orElseThrow();
    }

    private static long revisionOf(File object) {
        return Long.parseLong(object.getName().split("-", -1)[3]);
    }

    @Test
    void keepsItsDataWhenTheClusterIsRecreated() throws IOException {
        Kvorum primary = start(archiving());
        Kvorum standby = start(following());
        for (int i = 0; i < 10; i++) {
            primary.client().put("key", "old");
        }
        awaitRevision(standby.client(), 11);
        primary.close();
        Files.move(directory.resolve("primary"), directory.resolve("lost"));
        String timeline = objects("base").get(0).getParentFile().getParentFile().getName();
        start(archiving().setting("archive-accept", timeline)).client().put("key", "new");

        awaitStatus(
                standby.client(), status -> status.getErrorsList().toString().contains("does not continue"));
        assertThat(standby.client().kv().range(STALE_READ).getKvs(0).getModRevision())
                .isEqualTo(11);
        assertThatThrownBy(() -> ctl(standby, "snapshot save stale.db"))
                .hasMessageContainingAll("does not continue", "--consistency=s");
        ctl(standby, "snapshot save stale.db --consistency=s");
        assertThat(directory.resolve("stale.db")).isNotEmptyFile();
    }

    @Test
    void keepsItsDataWhenItIsPointedAtAnotherArchive() throws IOException {
        Kvorum primary = start(archiving());
        Kvorum standby = start(following());
        awaitRevision(standby.client(), primary.client().put("key", "only on the standby"));
        CommandRun.ctl(directory, "snapshot save standby.db --endpoints=" + standby.clientEndpoint());
        primary.close();
        standby.close();

        Kvorum other = start(member("other"));
        for (int i = 0; i < 20; i++) {
            other.client().put("key", "of another cluster");
        }
        other.close();
        Path archive = directory.resolve("other-archive");
        start(member("other").setting("archive", archive.toUri().toString()));
        Await.until(() -> !objects(archive, "base").isEmpty(), 60, "the other cluster's base snapshot");
        standby = start(following().setting("standby-of", archive.toUri().toString()));

        assertThat(standby.client().kv().range(STALE_READ).getKvs(0).getValue().toStringUtf8())
                .isEqualTo("only on the standby");
        awaitStatus(
                standby.client(), status -> status.getErrorsList().toString().contains("does not continue"));
    }

    @Test
    void aPlannedSwitchKeepsTheChangesThatHaveNoRevision() {
        Kvorum primary = start(archiving());
        ctl(primary, "user add alice:secret");
        Kvorum standby = start(following());
        awaitRevision(standby.client(), primary.client().put("key", "last"));
        standby.close();
        ctl(primary, "user delete alice");
        long index = appliedIndex(primary);
        primary.close();

        assertThat(CommandRun.utl(directory, "promote standby --output=a --revision=2")
                        .error())
                .contains("--index");
        assertThat(CommandRun.utl(directory, "promote standby --output=a --index=" + index)
                        .error())
                .contains("not " + index, "caught up");
        assertThat(directory.resolve("a")).doesNotExist();

        standby = start(following());
        awaitStatus(standby.client(), status -> status.getRaftAppliedIndex() == index);
        standby.close();
        assertThat(CommandRun.utl(directory, "promote standby --output=a --index=2")
                        .error())
                .contains("not 2", "highest");
        assertThat(CommandRun.utl(directory, "promote standby --output=a --index=" + index)
                        .status())
                .isZero();
        assertThat(CommandRun.ctl(
                        directory, "user list --endpoints=" + start(member("a")).clientEndpoint()))
                .isEmpty();
    }

    private static long appliedIndex(Kvorum server) {
        return server.client()
                .maintenance()
                .status(StatusRequest.getDefaultInstance())
                .getRaftAppliedIndex();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void keepsItsDataWhenARestoredClusterIsAheadAndTheOldTimelineHasExpired(boolean restarts) throws IOException {
        Kvorum primary = start(archiving());
        Kvorum standby = start(following());
        primary.client().put("key", "kept by the restore");
        awaitRevision(standby.client(), primary.client().put("key", "only on the standby"));
        int expected = hash(standby);
        // The same peer URL gives the restored cluster the same ID.
        String peerUrl = primary.client()
                .cluster()
                .memberList(MemberListRequest.getDefaultInstance())
                .getMembers(0)
                .getPeerURLs(0);
        primary.close();
        if (restarts) {
            standby.close();
        }

        // The standby must not see the archive while it has both timelines.
        Path base = objects("base").get(0).toPath();
        String oldId = base.getName(base.getNameCount() - 3).toString();
        Path hidden = Files.move(directory.resolve("archive"), directory.resolve("hidden"));
        Files.move(directory.resolve("primary"), directory.resolve("lost"));
        CommandRun restore = CommandRun.utl(
                directory,
                "archive restore " + hidden + " --revision=2 --data-dir=primary --name=primary"
                        + " --initial-cluster=primary=" + peerUrl + " --initial-advertise-peer-urls=" + peerUrl);
        assertThat(restore.status()).as(restore.error()).isZero();
        Kvorum restored = start(member("primary"));
        for (int i = 0; i < 20; i++) {
            restored.client().put("key", "restored");
        }
        restored.close();
        restored =
                start(archiving().setting("archive", hidden.toUri().toString()).setting("archive-accept", oldId));
        restored.client().put("key", "archived");
        // A member that stops before its exporter has taken the first snapshot starts no timeline.
        Await.until(() -> objects(hidden, "base").stream().anyMatch(file -> revisionOf(file) > 3), 60, "the new base");
        restored.close();
        try (Stream<Path> files = Files.walk(hidden)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                if (file.getName(file.getNameCount() - 3).endsWith(oldId)
                        || file.getFileName().toString().matches("0*" + oldId + "-.*")) {
                    Files.delete(file);
                }
            }
        }
        Files.move(hidden, directory.resolve("archive"));

        if (restarts) {
            standby = start(following());
        }
        awaitStatus(
                standby.client(),
                status -> status.getErrorsList().toString().contains("does not continue")
                        || status.getHeader().getRevision() > 3);
        assertThat(standby.client().kv().range(STALE_READ).getKvs(0).getValue().toStringUtf8())
                .isEqualTo("only on the standby");
        assertThat(hash(standby)).isEqualTo(expected);
    }

    @Test
    void aPlannedSwitchContinuesWatchesAndNoPromotionRepeatsARevision() throws IOException {
        Kvorum primary = start(archiving());
        primary.client()
                .lease()
                .leaseGrant(LeaseGrantRequest.newBuilder().setID(7).setTTL(600).build());
        Kvorum standby = start(following());
        primary.client().put("key", "last");
        long index = appliedIndex(primary);
        primary.close();
        awaitStatus(standby.client(), status -> status.getRaftAppliedIndex() == index);
        standby.close();

        assertThat(CommandRun.utl(directory, "promote standby --output=a").error())
                .contains("either --index");
        assertThat(CommandRun.utl(directory, "promote standby --output=a --revision=3 --index=" + index)
                        .error())
                .contains("the standby is at revision 2, not 3");
        assertThat(CommandRun.utl(directory, "promote primary --output=a --force")
                        .error())
                .contains("not the data directory of a standby");

        Map<String, String> peers = Map.of("a", freeUrl(), "b", freeUrl());
        String cluster =
                " --name=a --initial-cluster=a=" + peers.get("a") + " --initial-advertise-peer-urls=" + peers.get("a");
        assertThat(CommandRun.utl(directory, "promote standby --output=a --index=" + index + cluster)
                        .out())
                .endsWith("at revision 2\n");
        Kvorum promoted = start(member("a").cluster("a", Map.of("a", peers.get("a"))));
        long first;
        try (Watcher watcher = watch(promoted, 2)) {
            assertThat(nextRevision(watcher)).isEqualTo(2);
            first = promoted.client()
                    .kv()
                    .put(PutRequest.newBuilder().setKey(KEY).setLease(7).build())
                    .getHeader()
                    .getRevision();
            assertThat(nextRevision(watcher)).isEqualTo(first);
        }
        ctl(promoted, "member add b --peer-urls=" + peers.get("b"));
        Kvorum joined = start(member("b").cluster("b", peers).setting("initial-cluster-state", "existing"));
        assertThat(joined.client().put("key", "two members")).isEqualTo(first + 1);
        awaitRevision(promoted.client(), first + 1);
        assertThat(hash(joined)).isEqualTo(hash(promoted));

        assertThat(CommandRun.utl(directory, "promote standby --output=again --index=" + index)
                        .status())
                .isZero();
        assertThat(start(member("again")).client().put("key", "again")).isGreaterThan(first + 1);

        assertThat(CommandRun.utl(directory, "promote standby --output=forced --force")
                        .status())
                .isZero();
        Kvorum forced = start(member("forced"));
        assertThat(forced.client().get("key")).contains("last");
        assertThat(forced.client().put("key", "forced")).isGreaterThan(1_000_000_003);
        assertThatThrownBy(() -> forced.client()
                        .kv()
                        .range(STALE_READ.toBuilder().setRevision(3).build()))
                .hasMessageContaining("compacted");
    }

    private static String freeUrl() throws IOException {
        try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            return "http://127.0.0.1:" + socket.getLocalPort();
        }
    }

    @Test
    void aMissingKeyAndAnotherConsensusAreRefusedAtStartup() throws IOException {
        Path key = Files.writeString(directory.resolve("key"), "ab".repeat(32));
        start(archiving().setting("archive-key-file", key.toString()));

        assertThatThrownBy(() -> following().setting("consensus", "raft").start())
                .hasMessageContaining("setting(\"consensus\", \"raft\") conflicts");
        assertThatThrownBy(() -> following().start()).hasMessageContainingAll("cannot follow the archive", "encrypted");
        assertThat(start(following().setting("standby-key-file", key.toString()))
                        .client()
                        .kv()
                        .range(STALE_READ)
                        .getCount())
                .isZero();
    }
}
