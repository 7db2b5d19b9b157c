package io.kvorum.e2e.healing;

import static org.assertj.core.api.Assertions.assertThat;

import io.kvorum.api.etcdserverpb.MemberRemoveRequest;
import io.kvorum.api.etcdserverpb.MemberUpdateRequest;
import io.kvorum.e2e.fixtures.Clusters;
import io.kvorum.e2e.fixtures.Http;
import io.kvorum.e2e.fixtures.ServerProcess;
import io.kvorum.e2e.fixtures.SmallDisk;
import io.kvorum.testing.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** With a healthy majority, a member heals or says why it cannot. */
final class ReplacementIT {

    private static final int MEBIBYTE = 1 << 20;

    @Test
    @Tag("deep")
    void truncatedAndOverwrittenFilesHeal(@TempDir Path directory) throws IOException {
        try (Machines cluster = new Machines(directory, 3, "https")) {
            List<String> flags = List.of(cluster.initialCluster(3), "--peer-auto-tls");
            cluster.start(flags);
            Machine machine = cluster.get(2);
            long id = machine.id();

            machine.kill();
            Files.write(machine.data().resolve("kvorum.identity"), randomBytes(100));
            machine.start(flags);
            machine.awaitServing();
            assertThat(machine.id()).as("its data is intact").isEqualTo(id);

            machine.kill();
            try (Stream<Path> files = Files.walk(machine.data())) {
                for (Path file : files.filter(path -> Files.isRegularFile(path, LinkOption.NOFOLLOW_LINKS))
                        .toList()) {
                    Files.write(file, new byte[0]);
                }
            }
            machine.start(flags);
            machine.awaitServing();
            assertThat(machine.id()).isNotEqualTo(id);
            assertThat(machine.log()).doesNotContainIgnoringCase("salvage").doesNotContain("Replace the member");
            cluster.assertOneCluster(cluster.all());
        }
    }

    @Test
    @Tag("deep")
    void aWipedMemberIsReplacedAlthoughItsOnlyContactHasLeft(@TempDir Path directory) {
        try (Machines cluster = new Machines(directory, 4, "http")) {
            Machine founder = cluster.get(0);
            List<Machine> others = cluster.all().subList(1, 4);
            List<String> join = List.of("--join=" + founder.peerUrl());
            founder.start(List.of("--strict-reconfig-check=false"));
            others.forEach(machine -> machine.start(join, "--strict-reconfig-check=false"));
            others.forEach(Machine::awaitServing);
            cluster.write(founder);
            MemberRemoveRequest removal =
                    MemberRemoveRequest.newBuilder().setID(founder.id()).build();
            founder.process().stop();
            cluster.write(others.get(0));
            others.get(0).call(client -> client.cluster().memberRemove(removal));

            Machine wiped = others.get(2);
            wiped.kill();
            wiped.wipe();
            wiped.start(join);

            cluster.assertOneCluster(others);
        }
    }

    @Test
    @Tag("deep")
    void aMovedMemberIsReplacedAfterAWipe(@TempDir Path directory) {
        try (Machines cluster = new Machines(directory, 3, "http")) {
            List<String> flags = List.of(cluster.initialCluster(3));
            cluster.start(flags);
            Machine moved = cluster.get(2);
            String url = "http://127.0.0.1:" + ServerProcess.freePort();
            MemberUpdateRequest update = MemberUpdateRequest.newBuilder()
                    .setID(moved.id())
                    .addPeerURLs(url)
                    .build();
            cluster.get(0).call(client -> client.cluster().memberUpdate(update));

            moved.kill();
            moved.wipe();
            moved.start(flags, "--listen-peer-urls=" + url, "--initial-advertise-peer-urls=" + url);

            moved.awaitServing();
            cluster.assertOneCluster(cluster.all());
        }
    }

    @Test
    void aForgottenWalDirectoryDoesNotReplaceTheMember(@TempDir Path directory) {
        try (Machines cluster = new Machines(directory, 3, "http")) {
            List<String> flags = List.of(cluster.initialCluster(3), "--wal-dir=separate-wal");
            cluster.start(flags);
            Machine machine = cluster.get(2);
            long id = machine.id();

            machine.kill();
            machine.start(List.of(cluster.initialCluster(3)));
            machine.awaitLog("start with --wal-dir=.*separate-wal|asking the cluster to replace");
            assertThat(machine.log()).doesNotContain("asking the cluster to replace");
            assertThat(machine.process().exitStatus()).isEqualTo(1);

            machine.start(flags);
            machine.awaitServing();
            assertThat(machine.id()).isEqualTo(id);
        }
    }

    @Test
    @Tag("deep")
    void aReplacementWithoutDiskSpaceSaysHowMuchItNeeds(@TempDir Path directory) throws IOException {
        try (Machines cluster = new Machines(directory, 3, "http")) {
            Machine machine = cluster.get(2);
            List<String> flags = List.of(
                    cluster.initialCluster(3),
                    "--snapshot-count=10",
                    "--snapshot-catchup-entries=" + Clusters.FEW_ENTRIES);
            cluster.start(flags);
            machine.kill();
            String value = Base64.getEncoder().encodeToString(randomBytes(MEBIBYTE / 2));
            for (int key = 0; key < 100; key++) {
                String name = "large-" + key;
                cluster.write(cluster.get(0));
                cluster.get(0).call(client -> client.put(name, value));
            }
            machine.wipe();
            try (SmallDisk disk = SmallDisk.mount(machine.volume(), 256)) {
                Path old = Files.createDirectories(machine.data().resolve("damaged-20260101T000000.000Z"));
                Files.write(old.resolve("data"), new byte[MEBIBYTE]);
                // The snapshot needs 100 MiB, which must be missing even before the log has taken its share.
                disk.occupy(158L * MEBIBYTE);
                try {
                    machine.start(flags);
                    assertReportsLackOfSpace(cluster, machine);
                    disk.makeRoom();
                    cluster.assertOneCluster(cluster.all());
                    assertThat(Http.metric(machine.endpoint(), "kvorum_member_damaged_data_bytes"))
                            .isEqualTo(MEBIBYTE);
                } finally {
                    machine.kill();
                }
            }
        }
    }

    private static void assertReportsLackOfSpace(Machines cluster, Machine machine) {
        String reason = "cannot catch up: not enough disk space .* \\d+ bytes are needed";
        machine.awaitLog(reason);
        Await.until(
                Machine.LIMIT,
                () -> "the reason in " + health(cluster),
                () -> health(cluster).matches("(?s).*DEGRADED.*" + reason + ".*"));
    }

    private static String health(Machines cluster) {
        return Http.post(cluster.get(0).endpoint() + "/v3/kvorum/cluster/health", "{}")
                .body();
    }

    private static byte[] randomBytes(int count) {
        byte[] bytes = new byte[count];
        new SplittableRandom(1).nextBytes(bytes);
        return bytes;
    }
}
