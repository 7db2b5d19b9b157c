package io.kvorum.e2e.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.kvorum.api.etcdserverpb.StatusResponse;
import io.kvorum.e2e.fixtures.Clusters;
import io.kvorum.e2e.fixtures.Http;
import io.kvorum.e2e.fixtures.Injected;
import io.kvorum.e2e.fixtures.Judgement;
import io.kvorum.e2e.fixtures.Load;
import io.kvorum.e2e.fixtures.SmallDisk;
import io.kvorum.testing.Await;
import io.kvorum.testing.TestCluster;
import io.kvorum.testing.TestMember;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * One of three members has a full disk, while clients go on: first the disk of its log, as a follower and as the leader,
 * then the disk of all its data. The others serve; it says what to do, once; when it has room again it catches up, and
 * nothing is lost. The file systems that get full are in memory; without the right to mount them all is skipped.
 */
@TestInstance(Lifecycle.PER_CLASS)
public class FullDiskClusterIT {
    private static final Duration LIMIT = Duration.ofSeconds(90);
    /** More than all large puts of all tests take, so that a disk is full only when a test fills it. */
    private static final int DISK_MEBIBYTES = 1024;

    private static final String SEGMENTS = "--wal-chronicle-segment-bytes=8388608";
    private static final String LACK = "the disk of the write-ahead log is nearly full";
    private static final String OVER = "the disk of the write-ahead log has free space again";
    private static final String WAITS = "the write-ahead log has no space; writes wait until space is freed";
    private static final String STATUS = "the write-ahead log has no space";
    private static final String STOPS = "stopping this member after a fatal error";
    private static final String METRIC = "kvorum_raft_log_lacks_space";

    private final Injected injected = new Injected();
    private SmallDisk logDisk;
    private SmallDisk dataDisk;
    private TestCluster cluster;
    private Load load;
    private Judgement judgement;

    /** The first member has its log on a small disk, the second all its data. */
    @BeforeAll
    void start(@TempDir Path directory) {
        logDisk = SmallDisk.mount(directory.resolve("log-disk"), DISK_MEBIBYTES);
        dataDisk = SmallDisk.mount(directory.resolve("n2"), DISK_MEBIBYTES);
        cluster = Clusters.start(
                directory,
                List.of(
                        List.of(
                                Clusters.FAST_ELECTIONS,
                                SEGMENTS,
                                "--wal-dir=" + logDisk.root().resolve("wal")),
                        List.of(Clusters.FAST_ELECTIONS, SEGMENTS),
                        List.of(Clusters.FAST_ELECTIONS, SEGMENTS)));
        load = new Load(cluster, 1);
        judgement = new Judgement(cluster, load);
        load.awaitProgress("at the start");
    }

    @AfterAll
    void stop() {
        if (load != null) {
            load.close();
        }
        if (cluster != null) {
            cluster.close();
        }
        if (logDisk != null) {
            logDisk.close();
        }
        if (dataDisk != null) {
            dataDisk.close();
        }
    }

    @AfterEach
    void somethingWasInjectedAndNothingIsWrong() {
        injected.stateAll();
        load.awaitProgress("after the disk had room again");
        judgement.pass();
    }

    private TestMember withSmallLog() {
        return cluster.member(1);
    }

    private TestMember withSmallData() {
        return cluster.member(2);
    }

    @Test
    @Tag("deep")
    void wal8_aFollowersLogIsFull() {
        TestMember full = withSmallLog();
        cluster.transferLeadership(cluster.member(3));
        long pid = full.process().pid();
        exhaustLogDisk(full);
        int saidBefore = said(full, OVER);
        int waitsBefore = said(full, "the write-ahead log has space again");
        // As long as there is room in the segments that it has, a follower goes on.
        load.putLargeUntil("a follower that has no room for what the others have", () -> isStuck(full, waitsBefore));
        load.putLargeUntil(
                "a follower that can apply no more ahead of its log",
                () -> Http.get(full.endpoint() + "/health").statusCode() == 503);
        injected.note("a full disk below the log of the follower " + full.name());
        load.awaitProgress("while the log of a follower was full");
        assertThat(cluster.leaderAmong(List.of(cluster.member(2), cluster.member(3))))
                .isNotSameAs(full);
        showsLack(full, saidBefore);
        assertThat(said(full, WAITS)).as(full.log()).isEqualTo(waitsBefore + 1);
        assertThat(Http.get(full.endpoint() + "/health").statusCode())
                .as("health of a member that cannot follow")
                .isEqualTo(503);
        logDisk.makeRoom();
        goesOn(full, pid, saidBefore);
    }

    /** It would refuse all writes for as long as it leads, though the others have room: so it hands over. */
    @Test
    @Tag("deep")
    void wal8_theLeadersLogIsFull() {
        TestMember full = withSmallLog();
        cluster.transferLeadership(full);
        long pid = full.process().pid();
        exhaustLogDisk(full);
        int saidBefore = said(full, OVER);
        load.putLargeUntil("a leader that has no room and leads no more", () -> lacksSpace(full) && !full.leads());
        injected.note("a full disk below the log of the leader " + full.name());
        load.awaitProgress("while the log of the former leader was full");
        showsLack(full, saidBefore);
        assertThat(cluster.leaderAmong(List.of(cluster.member(2), cluster.member(3))))
                .isNotSameAs(full);
        logDisk.makeRoom();
        goesOn(full, pid, saidBefore);
    }

    @ParameterizedTest
    @Tag("deep")
    @ValueSource(booleans = {true, false})
    protected void aMemberWithoutRoomForItsDataWaits(boolean leads) {
        TestMember full = withSmallData();
        cluster.transferLeadership(leads ? full : cluster.member(3));
        long pid = full.process().pid();
        load.putLargeUntil("a member that has no room and does not lead", () -> {
            dataDisk.fill();
            return lacksSpace(full) && !full.leads();
        });
        injected.note("a full disk below the data of " + full.name());
        load.awaitProgress("while the data of a member had no room");
        dataDisk.makeRoom();
        load.awaitProgress("after the data of a member had room again");
        long applied = cluster.member(3).awaitStatus().getRaftAppliedIndex();
        Await.until(LIMIT, () -> "progress in\n" + full.log(), () -> hasApplied(full, applied) && !lacksSpace(full));
        assertThat(said(full, STOPS)).isZero();
        assertThat(full.process().pid()).isEqualTo(pid);
    }

    /** A member makes room by truncating its log, so the disk is filled again until too few segments are left for that. */
    private void exhaustLogDisk(TestMember member) {
        load.putLargeUntil("a log that cannot make room", () -> {
            logDisk.fill();
            String[] segments = logDisk.root().resolve("wal").toFile().list((parent, name) -> name.startsWith("seg"));
            return segments.length <= 2 && logDisk.freeBytes() < 1 << 20 && lacksSpace(member);
        });
    }

    private void showsLack(TestMember full, int saidBefore) {
        assertThat(full.process().isAlive()).isTrue();
        StatusResponse status = full.awaitStatus();
        assertThat(status.getErrorsList()).contains(STATUS);
        assertThat(Http.metric(full.endpoint(), METRIC)).isEqualTo(1);
        assertThat(said(full, LACK)).as(full.log()).isEqualTo(saidBefore + 1);
        assertThat(full.log()).contains("free space on that disk, and this member recovers automatically");
    }

    /** Without a restart. That it has all the others have is judged after each test. */
    private void goesOn(TestMember member, long pid, int saidBefore) {
        Await.until(LIMIT, () -> "room in\n" + member.log(), () -> said(member, OVER) == saidBefore + 1);
        // Told and shown in the same turn of the member, one after the other.
        Await.until(
                LIMIT, () -> METRIC + " 0", () -> Http.metric(member.endpoint(), METRIC) == 0 && !lacksSpace(member));
        assertThat(member.process().pid()).isEqualTo(pid);
        assertThat(member.process().isAlive()).isTrue();
    }

    private static boolean hasApplied(TestMember member, long index) {
        return member.status()
                .filter(status -> status.getRaftAppliedIndex() >= index)
                .isPresent();
    }

    private boolean lacksSpace(TestMember member) {
        return member.status()
                .filter(status -> status.getErrorsList().contains(STATUS))
                .isPresent();
    }

    /** Whether a member lacks space and misses what the leader has committed. */
    private boolean isStuck(TestMember member, int waitsBefore) {
        long committed = cluster.member(3)
                .status()
                .map(StatusResponse::getRaftAppliedIndex)
                .orElse(0L);
        return lacksSpace(member)
                && said(member, WAITS) > waitsBefore
                && member.status()
                        .filter(status -> status.getRaftAppliedIndex() < committed)
                        .isPresent();
    }

    private static int said(TestMember member, String text) {
        return (int) member.log().lines().filter(line -> line.contains(text)).count();
    }
}
