package io.kvorum.server.offline;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.kvorum.server.Kvorum;
import io.kvorum.server.offline.MemberFiles.FirstState;
import io.kvorum.spi.Bytes;
import io.kvorum.spi.consensus.Membership;
import io.kvorum.spi.storage.Keyspace;
import io.kvorum.spi.storage.SortedRows;
import io.kvorum.state.OfflineStorage;
import io.kvorum.state.era.EraRows;
import io.kvorum.state.era.Gap;
import io.kvorum.state.schema.EngineRows;
import io.kvorum.tck.DirectoryCopy;
import io.kvorum.utl.member.NoRows;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import sun.misc.Signal;

/** {@code salvage} and {@code migrate} as people use them, on the directory of a member with keys, a lease and users. */
@Tag("slow")
final class CommandsOnDirectoriesTest {
    @TempDir
    private static Path shared;

    private static Path whole;
    private static String lease;

    @TempDir
    private Path directory;

    @BeforeAll
    static void write() {
        whole = shared.resolve("whole");
        try (Kvorum server = Kvorum.embedded().dataDirectory(whole).port(0).start()) {
            String to = " --endpoints=" + server.clientEndpoint();
            for (int i = 0; i < 5; i++) {
                CommandRun.ctl(shared, "put key value" + i + to);
            }
            CommandRun.ctl(shared, "compact 3" + to);
            lease = CommandRun.ctl(shared, "lease grant 3600" + to).split(" ")[1];
            CommandRun.ctl(shared, "put leased x --lease=" + lease + to);
            CommandRun.ctl(shared, "snapshot save backup.db" + to);
            CommandRun.ctl(shared, "user add root:secret" + to);
            CommandRun.ctl(shared, "user grant-role root root" + to);
            CommandRun.ctl(shared, "put later x" + to);
            CommandRun.ctl(shared, "auth enable" + to);
        }
    }

    @Test
    void salvageSaysWhatItMadeAndWhatIsLost() throws IOException {
        Path damaged = copy();
        assertThat(salvage("").out()).matches("""
                        created new for member [0-9a-f]+ of cluster [0-9a-f]+ at revision 8, from the storage
                        no data loss detected
                        """);
        delete(directory.resolve("new"));
        delete(damaged.resolve("member/wal"));
        assertThat(salvage("").out()).endsWith("""
                        , from the storage
                        lost:
                          all changes after the last flush of the storage, because there is no readable log (see --wal-dir)
                        """);
        delete(directory.resolve("new"));
        assertThat(salvage(" --write-out=json").out())
                .matches("\\{\"made\":\"new\",\"member\":\"[0-9a-f]+\",\"cluster\":\"[0-9a-f]+\",\"revision\":8,"
                        + "\"from\":\"the storage\",\"losses\":1}\n"
                        + "\\{\"lost\":\"end\",\"after\":\\d+,\"text\":\"all changes after [^\"]+\"}\n");
    }

    @Test
    void aSalvageWithLossesFailsAndMakesClientsListAgain() throws IOException {
        Path damaged = copy();
        assertThat(salvage("").status()).isZero();
        delete(directory.resolve("new"));
        delete(damaged.resolve("member/wal"));

        assertThat(salvage("").status()).isEqualTo(6);
        assertThat(pendingGap("new")).isEqualTo(Gap.ALL);

        delete(directory.resolve("new"));
        CommandRun kept = salvage(" --bump-revision=0 --fail-on-loss=false");
        assertThat(kept.out()).contains(" at revision 8,");
        assertThat(kept.status()).isZero();
        assertThat(pendingGap("new")).isEqualTo(Gap.NONE);
    }

    @Test
    void anIntactMemberLosesNothingByFoundingAnotherCluster() throws IOException {
        copy();

        CommandRun run = salvage(" --initial-cluster-token=other");

        assertThat(run.out()).contains(" at revision 8,", "no data loss detected");
        assertThat(run.status()).isZero();
        assertThat(pendingGap("new")).as("it may be an outdated copy").isEqualTo(Gap.LATER);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ''                                   | 7, 3
            ' --bump-revision=10'                | 17, 17
            ' --bump-revision=10 --mark-compacted' | 17, 17
            ' --bump-revision=0'                 | 7, 3
            """)
    void aRestoreBumpsTheRevisionOnlyByAGivenAmount(String flags, String revisionAndCompaction) {
        CommandRun restored = CommandRun.utl(
                directory, "snapshot restore " + shared.resolve("backup.db") + " --data-dir=new" + flags);

        assertThat(restored.status()).as(restored.error()).isZero();
        assertThat(CommandRun.utl(directory, "hashkv new").out()).endsWith(", " + revisionAndCompaction + "\n");
    }

    /** A link to itself fails with an error other than "no such file", also for root. */
    @Test
    @DisabledOnOs(OS.WINDOWS)
    void aFileThatCannotBeAccessedIsNeitherMissingNorDamaged() throws IOException {
        Path data = copy();
        Path storage = data.resolve("member/storage");
        Path store = everythingIn(storage).stream()
                .filter(file -> storage.equals(file.getParent()) && Files.isDirectory(file))
                .findFirst()
                .orElseThrow();
        delete(store);
        Files.createSymbolicLink(store, store);

        assertThatThrownBy(() ->
                        Kvorum.embedded().dataDirectory(data).port(0).start().close())
                .hasMessageContainingAll(store.toString(), "symbolic links")
                .hasMessageNotContaining("is damaged");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void rootLeavesTheFilesToTheOwnerOfTheDirectory(boolean outputExists) throws IOException {
        assumeTrue("root".equals(System.getProperty("user.name")), "only root can change the owner of a file");
        Path data = copy();
        if (outputExists) {
            Files.createDirectory(directory.resolve("new"));
        }
        for (Path file : everythingIn(directory)) {
            Files.setAttribute(file, "unix:uid", 4711);
        }

        assertThat(CommandRun.utl(directory, "defrag --data-dir=" + data).status())
                .isZero();
        assertThat(salvage("").status()).isZero();

        for (Path file : everythingIn(directory)) {
            assertThat(Files.getAttribute(file, "unix:uid")).as("%s", file).isEqualTo(4711);
        }
    }

    private static List<Path> everythingIn(Path top) throws IOException {
        try (Stream<Path> files = Files.walk(top)) {
            return files.toList();
        }
    }

    @Test
    void snapshotsHelpWhereNothingElseIsLeft() throws IOException {
        Path damaged = copy();
        delete(damaged.resolve("member/wal"));
        delete(damaged.resolve("member/storage"));
        CommandRun refused = salvage("");
        assertThat(refused.error())
                .startsWith("Error: no data can be recovered: the storage is empty")
                .endsWith("If you have a snapshot, pass it with --snapshot\n");
        assertThat(refused.status()).isEqualTo(1);
        assertThat(directory.resolve("new")).doesNotExist();
        Files.copy(shared.resolve("backup.db"), directory.resolve("backup.db"));
        assertThat(salvage(" --snapshot=backup.db").out()).endsWith("""
                         at revision 7, from backup.db
                        lost:
                          all changes after the snapshot, including users and roles, because there is no readable log (see --wal-dir)
                        """);
        delete(directory.resolve("new"));
        Files.move(directory.resolve("backup.db"), damaged.resolve("backup.db"));
        Files.writeString(damaged.resolve("notes.db"), "no snapshot");
        assertThat(salvage("").out()).contains(" at revision 7, from damaged/backup.db\n");
    }

    /** Its index is beyond the restored log, or within it. */
    @ParameterizedTest
    @ValueSource(ints = {1, 30})
    void theLogIsNotReplayedOnASnapshotFromBeforeARestore(int puts) throws IOException {
        restoreAndLoseTheStorage(puts);

        CommandRun run = salvage(" --snapshot=" + shared.resolve("backup.db"));

        assertThat(run.out()).contains("from " + shared.resolve("backup.db") + "\n", "the log does not prove");
        assertThat(run.status()).isEqualTo(6);
    }

    @Test
    void aSnapshotFromAfterARestoreIsChosenAndProvedByItsEra() throws IOException {
        Files.copy(shared.resolve("backup.db"), restoreAndLoseTheStorage(30).resolve("backup.db"));

        assertThat(salvage(" --snapshot=later.db --bump-revision=0").out())
                .contains(" at revision 1000000037, from later.db and ", "no data loss detected");
    }

    @Test
    void aSnapshotOfALaterRecoveryIsRefusedIfItIsNamedAndOtherwiseSkipped() throws IOException {
        Path damaged = restoreAndLoseTheStorage(1);
        salvage(" --snapshot=later.db --bump-revision=0");
        try (Kvorum server = Kvorum.embedded()
                .dataDirectory(directory.resolve("new"))
                .port(0)
                .start()) {
            server.client().put("newest", "value");
            CommandRun.ctl(directory, "snapshot save newest.db --endpoints=" + server.clientEndpoint());
        }
        delete(directory.resolve("new"));

        assertThat(salvage(" --snapshot=later.db,newest.db").error()).contains("newest.db is not from the history of");
        Files.move(directory.resolve("newest.db"), damaged.resolve("newest.db"));
        assertThat(salvage(" --snapshot=later.db --bump-revision=0").out())
                .contains(" at revision 1000000008, from later.db");
    }

    private Path restoreAndLoseTheStorage(int puts) throws IOException {
        Path damaged = directory.resolve("damaged");
        CommandRun.utl(
                directory,
                "snapshot restore " + shared.resolve("backup.db") + " --data-dir=damaged --bump-revision=1000000000");
        try (Kvorum server = Kvorum.embedded().dataDirectory(damaged).port(0).start()) {
            CommandRun.ctl(directory, "snapshot save later.db --endpoints=" + server.clientEndpoint());
            for (int i = 0; i < puts; i++) {
                server.client().put("restored", "value" + i);
            }
        }
        delete(damaged.resolve("member/storage"));
        return damaged;
    }

    @ParameterizedTest
    @ValueSource(strings = {"storage", "wal"})
    void withoutUsersEverybodyMayDoEverything(String lost) throws IOException {
        delete(copy().resolve("member").resolve(lost));
        assertThat(salvage(" --without-users").out())
                .contains(
                        "users and roles, because of --without-users: authentication is disabled until you add them and enable it\n");
        try (Kvorum server = Kvorum.embedded()
                .dataDirectory(directory.resolve("new"))
                .port(0)
                .start()) {
            String to = " --endpoints=" + server.clientEndpoint();
            assertThat(CommandRun.ctl(directory, "user list" + to)).isEmpty();
            assertThat(CommandRun.ctl(directory, "get later --print-value-only" + to))
                    .isEqualTo("x\n");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"--storage=mapdb", "--wal=file", "--wal=chronicle"})
    void aServerGoesOnWithWhatWasMigrated(String part) throws IOException {
        copy();
        CommandRun migrated = CommandRun.utl(directory, "migrate damaged --output=new " + part);
        assertThat(migrated.error()).isEmpty();
        assertThat(migrated.out()).endsWith(" at revision 8\n");
        assertThat(CommandRun.utl(directory, "hashkv new")).isEqualTo(CommandRun.utl(directory, "hashkv damaged"));
        try (Kvorum server = Kvorum.embedded()
                .dataDirectory(directory.resolve("new"))
                .port(0)
                .start()) {
            String to = " --user=root:secret --endpoints=" + server.clientEndpoint();
            assertThat(CommandRun.ctl(directory, "get key --rev=4 --print-value-only" + to))
                    .isEqualTo("value2\n");
            assertThat(CommandRun.ctl(directory, "lease timetolive --keys " + lease + to))
                    .contains("granted with TTL(3600s)", "leased");
            assertThat(CommandRun.ctl(directory, "put key new" + to)).isEqualTo("OK\n");
        }
    }

    /** A founder of the new cluster may have such an ID. */
    @Test
    void aNewClusterForgetsTheMembersThatTheSourceHasRemoved() {
        String id;
        try (Kvorum server = Kvorum.embedded()
                .dataDirectory(directory.resolve("old"))
                .setting("listen-peer-urls", "http://127.0.0.1:0")
                .port(0)
                .start()) {
            String to = " --endpoints=" + server.clientEndpoint();
            id = CommandRun.ctl(directory, "member add gone --learner --peer-urls=http://127.0.0.1:1" + to)
                    .replaceFirst("(?s)Member +(\\w+) .*", "$1");
            CommandRun.ctl(directory, "member remove " + id + to);
        }
        assertThat(CommandRun.utl(directory, "inspect old members").out()).contains(id);

        CommandRun migrated = CommandRun.utl(directory, "migrate old -o new --wal=file --initial-cluster-token=other");

        assertThat(migrated.status()).as(migrated.error()).isZero();
        assertThat(CommandRun.utl(directory, "inspect new members").out()).doesNotContain(id);
    }

    @ParameterizedTest
    @ValueSource(strings = {"migrate damaged", "migrate damaged --storage=mapdb"})
    void migrateRequiresTheLogUnlessAFlagSaysOtherwise(String command) throws IOException {
        Files.move(copy().resolve("member/wal"), directory.resolve("log"));

        CommandRun refused = CommandRun.utl(directory, command + " -o new");
        assertThat(refused.error()).contains("damaged/member/wal is missing", "--wal-dir", "--without-log");
        assertThat(refused.status()).isEqualTo(1);
        assertThat(directory).isDirectoryNotContaining("glob:**new*");

        CommandRun complete = CommandRun.utl(
                directory,
                command + " -o new --wal-dir=log" + (command.contains("--storage") ? " --bump-revision=0" : ""));
        assertThat(complete.error()).isEmpty();
        assertThat(complete.status()).isZero();
        CommandRun allowed = CommandRun.utl(directory, command + " -o other --without-log");
        assertThat(allowed.error()).startsWith("Warning: ");
        assertThat(allowed.status()).isZero();
        if (command.contains("--storage")) {
            assertThat(pendingGap("new")).isEqualTo(Gap.NONE);
            assertThat(pendingGap("other")).isEqualTo(Gap.LATER);
        } else {
            assertThat(allowed.out()).endsWith(" at revision 1000000008\n");
            assertThat(CommandRun.utl(directory, "hashkv other").out()).endsWith(", 1000000008, 1000000008\n");
        }

        // The log of a directory that has never served has no entries, and is complete all the same
        CommandRun again = CommandRun.utl(directory, "migrate new -o again");
        assertThat(again.error()).isEmpty();
        assertThat(again.out()).endsWith(" at revision 8\n");
    }

    @ParameterizedTest
    @CsvSource({"'', 1000000001, ALL", "' --learner', 1, LATER"})
    void aMemberMayLagOnlyBehindOtherVoters(String learner, long revision, Gap gap) {
        try (Kvorum server = Kvorum.embedded()
                .dataDirectory(directory.resolve("old"))
                .setting("listen-peer-urls", "http://127.0.0.1:0")
                .port(0)
                .start()) {
            CommandRun.ctl(
                    directory,
                    "member add b --peer-urls=http://127.0.0.1:1 --endpoints=" + server.clientEndpoint() + learner);
        }

        assertThat(CommandRun.utl(directory, "migrate old -o etcd").out()).endsWith(" at revision " + revision + "\n");
        CommandRun.utl(directory, "salvage old -o new");
        assertThat(pendingGap("new")).isEqualTo(gap);
    }

    @Test
    void aMigrationThatLeavesV2KeysBehindFails() {
        try (Kvorum server = Kvorum.embedded()
                .dataDirectory(directory.resolve("old"))
                .setting("enable-v2", "true")
                .port(0)
                .start()) {
            HttpRequest put = HttpRequest.newBuilder(URI.create(server.clientEndpoint() + "/v2/keys/key?value=x"))
                    .PUT(HttpRequest.BodyPublishers.noBody())
                    .timeout(Duration.ofSeconds(60))
                    .build();
            assertThat(HttpClient.newHttpClient()
                            .sendAsync(put, HttpResponse.BodyHandlers.discarding())
                            .join()
                            .statusCode())
                    .isEqualTo(201);
        }

        assertThat(CommandRun.utl(directory, "migrate old -o etcd").status()).isEqualTo(6);
        assertThat(CommandRun.utl(directory, "migrate old -o new --wal=file").status())
                .isZero();
    }

    /** In a container with a read-only root, the launcher creates the hidden directory. */
    @ParameterizedTest
    @ValueSource(strings = {"salvage damaged", "migrate damaged --storage=mapdb"})
    void aNewVolumeCountsAsEmpty(String command) throws IOException {
        copy();
        Path hidden = Files.createDirectories(directory.resolve("volume/.tmp-0"));
        Files.createDirectory(directory.resolve("volume/lost+found"));

        CommandRun run = CommandRun.utl(directory, command + " -o volume");

        assertThat(run.status()).as(run.error()).isZero();
        assertThat(directory.resolve("volume/member")).isDirectory();
        assertThat(hidden).isDirectory();
    }

    @ParameterizedTest
    @ValueSource(strings = {"salvage damaged", "migrate damaged", "migrate damaged --storage=mapdb"})
    void whatCannotBeIsRefusedAndNothingIsMade(String command) throws IOException {
        Path damaged = copy();
        Files.createDirectories(directory.resolve("full/of"));
        Files.writeString(directory.resolve("file"), "");
        assertThat(CommandRun.utl(directory, command + " -o full"))
                .isEqualTo(new CommandRun("", "Error: full is not empty: it contains of; choose a new directory\n", 1));
        assertThat(CommandRun.utl(directory, command + " -o file"))
                .isEqualTo(new CommandRun("", "Error: file is a file; choose a new directory\n", 1));
        assertThat(CommandRun.utl(directory, command))
                .isEqualTo(new CommandRun("", "Error: specify the directory to create with --output\n", 1));
        Files.writeString(damaged.resolve("member/wal/FORMAT"), "kvorum-wal-chronicle 9 0123456789abcdef\n");
        Files.writeString(damaged.resolve("member/kvorum.release"), "Kvorum 9.0.0 (data version 12)\n");
        assertThat(CommandRun.utl(directory, command + " -o new"))
                .isEqualTo(new CommandRun(
                        "",
                        "Error: the log in damaged/member/wal has format 9, which this release does not know: start"
                                + " Kvorum 9.0.0 (data version 12), which last ran in damaged, or a newer release\n",
                        1));
        assertThat(directory).isDirectoryNotContaining("glob:**new*");
    }

    /** T390: etcdutl writes such a line to its log, too. */
    @Test
    void theMigrateOfEtcdutlHasNothingToDoWithDataOfKvorum() throws IOException {
        copy();
        String line = "migrate --target-version=3.6 --data-dir=";
        CommandRun run = CommandRun.utl(directory, line + "damaged");
        assertThat(run.error()).matches("storage version up-to-date: member [0-9a-f]+ uses Kvorum's format, .* 3.6\n");
        assertThat(run.out()).isEmpty();
        assertThat(run.status()).isZero();
        assertThat(CommandRun.utl(directory, "migrate damaged --output=etcd").status())
                .isZero();
        CommandRun ofEtcd = CommandRun.utl(directory, line + "etcd");
        assertThat(ofEtcd.error()).startsWith("Error: etcd is a data directory of etcd; use etcd's own etcdutl");
        assertThat(ofEtcd.status()).isEqualTo(1);
    }

    /** Rows without an end, and Ctrl-C at the first of them. */
    @Test
    void ofAMemberThatIsInterruptedNothingIsLeft() {
        Path made = directory.resolve("new");
        assertThatThrownBy(() -> MemberFiles.ofServer().found(List.of("--data-dir=" + made), new FirstState() {
                    @Override
                    public SortedRows rows(Membership founders) {
                        assertThat(made.resolve("member")).exists();
                        // Not INT, which a JVM ignores that a shell has started in the background
                        Signal.raise(new Signal("TERM"));
                        return new EndlessRows();
                    }

                    @Override
                    public void complete(OfflineStorage storage, Membership founders) {
                        throw new IllegalStateException("they have no end");
                    }
                }))
                .isInstanceOf(EndedEarlyException.class)
                .hasMessage("interrupted; the partial output was removed");
        assertThat(made).doesNotExist();
    }

    @Test
    void anEndlessReplayCanBeInterrupted() {
        Path made = directory.resolve("new");
        assertThatThrownBy(() -> MemberFiles.ofServer().rehearse(List.of("--data-dir=" + made), new FirstState() {
                    @Override
                    public SortedRows rows(Membership founders) {
                        return new NoRows();
                    }

                    @Override
                    public void complete(OfflineStorage storage, Membership founders) {
                        Signal.raise(new Signal("TERM"));
                        storage.replaceAll(new EndlessRows());
                    }
                }))
                .isInstanceOf(EndedEarlyException.class);
        assertThat(made).doesNotExist();
    }

    private static final class EndlessRows implements SortedRows {
        private long revision;

        @Override
        public boolean next() {
            revision++;
            return true;
        }

        @Override
        public Keyspace keyspace() {
            return EngineRows.KEYS;
        }

        @Override
        public Bytes key() {
            return Bytes.wrap(ByteBuffer.allocate(17)
                    .putLong(revision)
                    .put((byte) '_')
                    .putLong(0)
                    .array());
        }

        @Override
        public Bytes value() {
            return Bytes.utf8("value");
        }
    }

    private Gap pendingGap(String data) {
        Place place = new Place(directory.resolve(data), null, Duration.ofSeconds(10));
        try (StoppedMember member = MemberFiles.ofServer().open(place, MemberFiles.Access.READ)) {
            assertThat(EraRows.isPending(member.storage())).isTrue();
            return EraRows.pendingGap(member.storage());
        }
    }

    private CommandRun salvage(String flags) {
        return CommandRun.utl(directory, "salvage damaged --output=new" + flags);
    }

    private Path copy() throws IOException {
        return Files.move(DirectoryCopy.of(whole), directory.resolve("damaged"));
    }

    private static void delete(Path tree) throws IOException {
        try (Stream<Path> all = Files.walk(tree)) {
            for (Path each : all.sorted(java.util.Comparator.reverseOrder()).toList()) {
                Files.delete(each);
            }
        }
    }
}
