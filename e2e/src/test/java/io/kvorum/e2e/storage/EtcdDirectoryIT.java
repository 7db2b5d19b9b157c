package io.kvorum.e2e.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kvorum.api.etcdserverpb.CompactionRequest;
import io.kvorum.client.EtcdClient;
import io.kvorum.e2e.fixtures.PackagedServer;
import io.kvorum.e2e.fixtures.RealEtcd;
import io.kvorum.e2e.fixtures.Requests;
import io.kvorum.e2e.fixtures.ServerProcess;
import io.kvorum.server.Kvorum;
import io.kvorum.server.offline.MemberFiles;
import io.kvorum.server.offline.MemberIdentity;
import io.kvorum.server.offline.Place;
import io.kvorum.server.offline.StoppedMember;
import io.kvorum.spi.ServiceLookup;
import io.kvorum.tck.DirectoryCopy;
import io.kvorum.utl.migrate.Migration;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** {@code migrate} on a directory of a real etcd that is incomplete, in use, damaged or large. */
final class EtcdDirectoryIT {
    private static final int WAIT_SECONDS = 180;

    @TempDir
    private Path directory;

    @Test
    void aForgottenWalDirIsRefusedUnlessAFlagAllowsIt() throws IOException {
        try (RealEtcd etcd = start(EtcdRelease.DEBIAN, "--wal-dir=" + directory.resolve("log"));
                EtcdClient client = EtcdClient.of(etcd.endpoint())) {
            commit(client, client.put("key", "value"));

            assertThat(migrate("--output=new")).contains("Error: ", "--wal-dir", "--without-log");
            assertThat(migrate("--output=new", "--without-log", "--timeout=100ms"))
                    .contains("Error: ", "is in use by process");
            assertThat(directory.resolve("new")).doesNotExist();
        }

        assertThat(migrate("--output=new", "--wal-dir=log"))
                .contains("at revision 2")
                .doesNotContain("Warning");
        assertThat(migrate("--output=other", "--without-log")).contains("at revision 2", "Warning");
    }

    @Test
    void aRepeatedMigrationReusesNoRevisionAndKeepsTheHistory() throws IOException {
        writeOneKey(EtcdRelease.DEBIAN);
        long written = 0;
        for (String name : List.of("first", "second")) {
            new Migration(MemberFiles.ofServer(), place()).fromEtcd(output(name), false);
            try (Kvorum member = Kvorum.embedded()
                    .dataDirectory(directory.resolve(name))
                    .port(0)
                    .start()) {
                long revision = member.client().put("key", name);
                assertThat(revision).isGreaterThan(written);
                written = revision;
                assertThat(member.client()
                                .kv()
                                .range(Requests.range("key", "").setRevision(2).build())
                                .getKvs(0)
                                .getValue()
                                .toStringUtf8())
                        .isEqualTo("value");
            }
        }
    }

    @Test
    void aLogThatEndsBeforeTheDatabaseIsRefused() throws IOException {
        start(EtcdRelease.DEBIAN).close();
        Path outdated = DirectoryCopy.of(directory.resolve("data/member/wal"));
        writeOneKey(EtcdRelease.DEBIAN);

        Migration migration = new Migration(
                MemberFiles.ofServer(), new Place(directory.resolve("data"), outdated, Duration.ofSeconds(10)));

        assertThatThrownBy(() -> migration.fromEtcd(output("new"), false))
                .hasMessageContainingAll(outdated.toString(), "--wal-dir");
    }

    @ParameterizedTest
    @EnumSource(EtcdRelease.class)
    void etcdCannotStartDuringTheMigration(EtcdRelease release) throws IOException {
        writeOneKey(release);
        String client = "http://127.0.0.1:" + ServerProcess.freePort();
        ProcessBuilder etcd = new ProcessBuilder(
                release.program().toString(),
                "--data-dir=data",
                "--backend-batch-interval=1h", // A slow start must not commit to the database
                "--listen-client-urls=" + client,
                "--advertise-client-urls=" + client,
                "--listen-peer-urls=http://127.0.0.1:" + ServerProcess.freePort());

        Migration.Result result = migrateWhile(() -> assertThat(run(etcd)).contains("already locked"));

        assertThat(result.revision()).isEqualTo(2);
    }

    @Test
    void aDatabaseThatIsModifiedDuringTheMigrationIsRefused() {
        writeOneKey(EtcdRelease.DEBIAN);
        File database = directory.resolve("data/member/snap/db").toFile();

        assertThatThrownBy(() -> migrateWhile(
                        () -> assertThat(database.setLastModified(1_000)).isTrue()))
                .hasMessageContaining("was modified during the migration");
        assertThat(directory.resolve("new")).doesNotExist();
    }

    /** Runs {@code action} after the log was read once, and before the new member is written. */
    private Migration.Result migrateWhile(Runnable action) throws IOException {
        MemberFiles server = MemberFiles.ofServer();
        MemberFiles intercepted = new MemberFiles() {
            @Override
            public MemberFiles withSettings(List<String> flags, Map<String, String> variables) {
                return server.withSettings(flags, variables);
            }

            @Override
            public Map<String, Boolean> flagsAmong(Set<String> names) {
                return server.flagsAmong(names);
            }

            @Override
            public boolean selectsDecorators() {
                return server.selectsDecorators();
            }

            @Override
            public boolean variablesSelectDecorators() {
                return server.variablesSelectDecorators();
            }

            @Override
            public ServiceLookup services() {
                return server.services();
            }

            @Override
            public StoppedMember open(Place place, Access access) {
                return server.open(place, access);
            }

            @Override
            public StoppedMember openDamaged(Place place) {
                return server.openDamaged(place);
            }

            @Override
            public MemberIdentity found(List<String> settings, FirstState state) {
                action.run();
                return server.found(settings, state);
            }

            @Override
            public void rehearse(List<String> settings, FirstState state) {
                server.rehearse(settings, state);
            }
        };
        return new Migration(intercepted, place()).fromEtcd(output("new"), false);
    }

    /** Scripts test for the file with {@code -f}, and would replace a member that lacks it. */
    @Test
    @EnabledOnOs(OS.LINUX)
    void theDatabaseFileOfKvorumExistsButCannotBeCopiedOrUsedByEtcd() {
        // An embedded member leaves the text that earlier releases wrote.
        Kvorum.embedded()
                .dataDirectory(directory.resolve("data"))
                .port(0)
                .start()
                .close();
        try (ServerProcess server =
                        ServerProcess.in(directory, "--data-dir=data").start();
                EtcdClient client = EtcdClient.of(server.endpoint())) {
            client.put("key", "value");
            server.stop();
        }

        assertThat(shell("test -f data/member/snap/db && echo exists")).isEqualTo("exists\n");
        assertThat(shell("cp data/member/snap/db backup.db || echo failed")).endsWith("failed\n");
        for (EtcdRelease release : EtcdRelease.values()) {
            String client = "http://127.0.0.1:" + ServerProcess.freePort();
            assertThat(run(new ProcessBuilder(
                            release.program().toString(),
                            "--data-dir=data",
                            "--listen-client-urls=" + client,
                            "--advertise-client-urls=" + client,
                            "--listen-peer-urls=http://127.0.0.1:" + ServerProcess.freePort())))
                    .contains("member/snap/db");
        }
        assertThat(shell("cp -r data copy")).isEmpty();
        try (Kvorum copy = Kvorum.embedded()
                .dataDirectory(directory.resolve("copy"))
                .port(0)
                .start()) {
            assertThat(copy.client().get("key")).contains("value");
        }
        assertThat(shell("cp copy/member/snap/db backup.db || echo failed")).endsWith("failed\n");
    }

    private String shell(String command) {
        return run(new ProcessBuilder("sh", "-c", command));
    }

    private void writeOneKey(EtcdRelease release) {
        try (RealEtcd etcd = start(release);
                EtcdClient client = EtcdClient.of(etcd.endpoint())) {
            commit(client, client.put("key", "value"));
        }
    }

    @Test
    void damagedRaftSnapshotsAreSkipped() throws IOException {
        long revision = 0;
        try (RealEtcd etcd = start(EtcdRelease.DEBIAN, "--snapshot-count=10");
                EtcdClient client = EtcdClient.of(etcd.endpoint())) {
            while (snapshots().size() < 3) {
                revision = client.put("key", "value");
            }
        }
        Migration migration = new Migration(MemberFiles.ofServer(), place());
        Migration.Result intact = migration.fromEtcd(output("intact"), false);
        assertThat(intact.revision()).isEqualTo(revision);
        List<Path> snapshots = snapshots();

        Path newest = snapshots.get(snapshots.size() - 1);
        Files.write(newest, new byte[(int) Files.size(newest)]);
        assertThat(migration.fromEtcd(output("newest"), false)).isEqualTo(intact);

        for (Path snapshot : snapshots) {
            Files.writeString(snapshot, "garbage");
        }
        assertThat(migration.fromEtcd(output("all"), false)).isEqualTo(intact);
    }

    @Test
    @Tag("deep")
    void aLogThatIsLargerThanTheHeapIsStreamed() throws IOException {
        Path database = directory.resolve("data/member/snap/db");
        writeOneKey(EtcdRelease.DEBIAN);
        Path before = Files.copy(database, directory.resolve("before.db"));
        try (RealEtcd etcd = start(EtcdRelease.DEBIAN);
                EtcdClient client = EtcdClient.of(etcd.endpoint())) {
            String value = "x".repeat(1 << 20);
            for (int i = 0; i < 160; i++) {
                client.put("key" + i, value);
            }
        }
        Files.copy(before, database, StandardCopyOption.REPLACE_EXISTING);

        assertThat(migrate("--output=new")).contains("at revision 162");
    }

    private RealEtcd start(EtcdRelease release, String... flags) {
        return RealEtcd.start(release.program(), directory, flags);
    }

    /** A physical compaction commits etcd's database. */
    private static void commit(EtcdClient client, long revision) {
        client.kv()
                .compact(CompactionRequest.newBuilder()
                        .setRevision(revision)
                        .setPhysical(true)
                        .build());
    }

    private List<Path> snapshots() throws IOException {
        try (Stream<Path> files = Files.list(directory.resolve("data/member/snap"))) {
            return files.filter(file -> file.toString().endsWith(".snap"))
                    .sorted()
                    .toList();
        }
    }

    private Place place() {
        return new Place(directory.resolve("data"), null, Duration.ofSeconds(10));
    }

    private List<String> output(String name) {
        return List.of("--data-dir=" + directory.resolve(name));
    }

    private String migrate(String... flags) {
        ProcessBuilder command =
                new ProcessBuilder(PackagedServer.HOME.resolve("bin/kvorumutl").toString(), "migrate", "data");
        command.command().addAll(List.of(flags));
        command.environment().put("KVORUMUTL_JAVA_OPTS", "-Xmx128m");
        return run(command);
    }

    /** Runs a program until it exits, and returns its output. */
    private String run(ProcessBuilder command) {
        Path output = directory.resolve("output");
        try {
            Process process = command.directory(directory.toFile())
                    .redirectErrorStream(true)
                    .redirectOutput(output.toFile())
                    .start();
            try {
                assertThat(process.waitFor(WAIT_SECONDS, TimeUnit.SECONDS))
                        .as("%s exits", command.command())
                        .isTrue();
            } finally {
                process.destroyForcibly();
            }
            return Files.readString(output);
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(interrupted);
        }
    }
}
