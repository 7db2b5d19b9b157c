package io.kvorum.e2e.journal;

import static org.assertj.core.api.Assertions.assertThat;

import io.kvorum.api.etcdserverpb.HashKVRequest;
import io.kvorum.api.etcdserverpb.HashRequest;
import io.kvorum.e2e.fixtures.ChosenParts;
import io.kvorum.e2e.fixtures.Clusters;
import io.kvorum.e2e.fixtures.Fingerprints;
import io.kvorum.e2e.fixtures.Judgement;
import io.kvorum.e2e.fixtures.Load;
import io.kvorum.e2e.fixtures.PluginJar;
import io.kvorum.e2e.fixtures.ServerProcess;
import io.kvorum.examples.wholefile.WholeFilePlugin;
import io.kvorum.testing.TestCluster;
import io.kvorum.testing.TestMember;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.ToIntFunction;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Members with different logs and storages are one cluster: what they agree on does not depend on where they keep it. */
@Tag("deep")
final class MixedPartsIT {
    @TempDir
    Path directory;

    /** Three storages and two logs. The second storage is the first one again where RocksDB was not built. */
    private List<List<String>> parts() throws IOException {
        Path plugins = Files.createDirectory(directory.resolve("plugins"));
        PluginJar.write(
                plugins.resolve("whole-file.jar"),
                WholeFilePlugin.class,
                "(WholeFile(Plugin|Storage)|RowMaps|RowFile).*\\.class");
        List<String> second = ChosenParts.pluginFolder("storage", "rocksdb")
                .map(folder -> List.of("--wal=file", "--storage=rocksdb", "--plugin-dir=" + folder))
                .orElse(List.of("--wal=file", "--storage=mapdb"));
        return List.of(
                List.of("--wal=chronicle", "--storage=mapdb"),
                second,
                List.of("--wal=chronicle", "--storage=whole-file", "--plugin-dir=" + plugins));
    }

    @Test
    void membersThatAreKilledInTurnUnderLoadHaveEqualHashes() throws IOException {
        try (TestCluster cluster = Clusters.start(directory, parts());
                Load load = new Load(cluster, 1)) {
            load.awaitProgress("at the start");
            for (TestMember member : cluster.members()) {
                Fingerprints.assertNoMismatch(member);
                member.kill();
                assertThat(member.process().exitStatus()).isEqualTo(ServerProcess.KILLED);
                load.awaitProgress("without " + member.name());
                member.launch();
                member.awaitReady();
            }
            cluster.members().forEach(Fingerprints::assertComparedWithoutMismatch);
            load.stopClients();
            new Judgement(cluster, load).passFinally();

            long revision = load.putOnce();
            cluster.members()
                    .forEach(member ->
                            Clusters.client(member).get("k0")); // linearizable: it has all that was acknowledged
            assertAlike(
                    cluster,
                    "HashKV",
                    member -> Clusters.client(member)
                            .maintenance()
                            .hashKV(HashKVRequest.newBuilder()
                                    .setRevision(revision)
                                    .build())
                            .getHash());
            assertAlike(
                    cluster,
                    "Hash",
                    member -> Clusters.client(member)
                            .maintenance()
                            .hash(HashRequest.getDefaultInstance())
                            .getHash());
        }
    }

    private static void assertAlike(TestCluster cluster, String name, ToIntFunction<TestMember> hash) {
        assertThat(cluster.members().stream().mapToInt(hash).distinct().boxed().toList())
                .as(name + " of all members")
                .hasSize(1);
    }
}
