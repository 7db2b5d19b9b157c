package io.kvorum.server.directory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kvorum.server.directory.NodeIdentity.Stage;
import io.kvorum.spi.ComponentException;
import io.kvorum.spi.MemberId;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class DataDirectoryTest {
    private static final NodeIdentity IDENTITY =
            new NodeIdentity(1, new MemberId(2), "raft", "chronicle", "mapdb", Stage.BEGUN);

    @TempDir
    Path parent;

    private DataDirectory open() {
        return RealDirectories.open(parent.resolve("data"), Optional.empty());
    }

    private static String modeOf(Path path) throws IOException {
        return PosixFilePermissions.toString(Files.getPosixFilePermissions(path));
    }

    @Test
    void everyDirectoryIsForItsOwnerOnlyAndSoIsEveryFile() throws IOException {
        try (DataDirectory data = open()) {
            data.write(IDENTITY);
            assertThat(modeOf(data.root())).isEqualTo("rwx------");
            assertThat(modeOf(data.of("storage"))).isEqualTo("rwx------");
            assertThat(modeOf(data.root().resolve("member"))).isEqualTo("rwx------");
            try (Stream<Path> files = Files.walk(data.root()).filter(Files::isRegularFile)) {
                assertThat(files.toList())
                        .hasSize(3)
                        .allSatisfy(file -> assertThat(modeOf(file)).isEqualTo("rw-------"));
            }
            assertThat(data.warnings()).isEmpty();
        }
    }

    @Test
    void aDirectoryThatOthersCanReadIsTakenWithAWarning() throws IOException {
        Path data = Files.createDirectory(parent.resolve("data"));
        // Not with the creation, where the process's mask would take rights away.
        Files.setPosixFilePermissions(data, PosixFilePermissions.fromString("rwxr-x---"));
        try (DataDirectory opened = open()) {
            assertThat(opened.warnings())
                    .containsExactly("data directory " + data
                            + " has mode rwxr-x---; set it to rwx------ (0700) to deny other users access");
        }
    }

    @Test
    void aSecondOwnerIsRefusedWithTheProcessThatHoldsIt() {
        try (DataDirectory first = open()) {
            assertThatThrownBy(this::open)
                    .isInstanceOf(ComponentException.class)
                    .hasMessageContaining(first.root().toString())
                    .hasMessageContaining(
                            "is in use by process " + ProcessHandle.current().pid());
        }
        assertThatCode(() -> open().close()).doesNotThrowAnyException();
    }

    @Test
    void whoIsRefusedInThisProcessDoesNotLetAnotherProcessIn() throws IOException {
        try (DataDirectory first = open()) {
            assertThatThrownBy(this::open).hasMessageContaining("is in use by process");
            Process other = new ProcessBuilder(
                            Path.of(System.getProperty("java.home"), "bin", "java")
                                    .toString(),
                            "-cp",
                            System.getProperty("java.class.path"),
                            OtherProcess.class.getName(),
                            first.root().toString())
                    .redirectError(ProcessBuilder.Redirect.DISCARD)
                    .start();
            // On Linux without /proc, the JDK cannot tell whether a process exists.
            long pid = ProcessHandle.current().pid();
            assertThat(new String(other.getInputStream().readAllBytes(), StandardCharsets.UTF_8))
                    .contains("is in use by "
                            + (ProcessHandle.of(pid).isPresent() ? "process " + pid : "another process"));
        }
    }

    /** Says what comes of opening a directory. */
    static final class OtherProcess {
        public static void main(String[] arguments) {
            try (DataDirectory opened = RealDirectories.open(Path.of(arguments[0]), Optional.empty())) {
                System.out.print("opened " + opened.root());
            } catch (ComponentException refused) {
                System.out.print(refused.getMessage());
            }
        }
    }

    @Test
    void aRefusedDirectoryIsGivenBackAtOnce() throws IOException {
        Files.createDirectory(parent.resolve("data"));
        Files.writeString(parent.resolve("data/kvorum.identity"), "format=2\n");
        assertThatThrownBy(this::open).hasMessageContaining("damaged");
        Files.delete(parent.resolve("data/kvorum.identity"));
        assertThatCode(() -> open().close()).doesNotThrowAnyException();
    }

    @ParameterizedTest
    @ValueSource(strings = {"member/snap/db", "member/wal/0000000000000000-0000000000000000.wal"})
    void aDirectoryOfEtcdGetsAHintAtSnapshots(String file) throws IOException {
        Path written = parent.resolve("data").resolve(file);
        Files.createDirectories(written.getParent());
        Files.writeString(written, "etcd's");
        assertThatThrownBy(this::open)
                .isInstanceOf(ComponentException.class)
                .hasMessageContaining("data directory of etcd")
                .hasMessageContainingAll("kvorumutl migrate", "kvorum restore FILE");
        assertThat(namesBelow(parent.resolve("data"))).contains(file).noneMatch(name -> name.contains("kvorum"));
    }

    @Test
    void anEmptyDatabaseFileIsNoDataOfEtcd() throws IOException {
        Files.createFile(
                Files.createDirectories(parent.resolve("data/member/snap")).resolve("db"));
        try (DataDirectory data = open()) {
            assertThat(data.identity()).isEmpty();
            data.write(IDENTITY.at(Stage.STARTED));
        }
        assertThat(parent.resolve("data/member/snap/db"))
                .as("etcd would start on an empty one")
                .isNotEmptyFile();
    }

    @Test
    void filesOfOthersLieBesideTheMemberAndAreLeftAlone() throws IOException {
        Path data = Files.createDirectory(parent.resolve("data"));
        for (String name : List.of("config", "name", "revision.json", "etcd.log", "server.key", "wal", "storage")) {
            Files.writeString(data.resolve(name), "another's");
        }
        try (DataDirectory opened = open()) {
            assertThat(opened.identity()).isEmpty();
            opened.write(IDENTITY);
            assertThat(opened.of("wal")).isEqualTo(data.resolve("member/wal"));
        }
        try (DataDirectory opened = open()) {
            assertThat(opened.identity()).contains(IDENTITY);
            assertThat(opened.of("storage")).isEqualTo(data.resolve("member/storage"));
        }
        assertThat(data.resolve("storage")).hasContent("another's");
    }

    @Test
    void volumesForTheLogAndSnapshotsMayBeMountedBeforeTheFirstStart() throws IOException {
        Files.createDirectories(parent.resolve("data/member/wal/lost+found"));
        Files.createDirectories(parent.resolve("data/member/snap/lost+found"));
        try (DataDirectory data = open()) {
            assertThat(data.isEmpty("wal")).isTrue();
        }
    }

    @Test
    void programsAroundEtcdFindWhatTellsThemThatAMemberWasHere() throws IOException {
        try (DataDirectory data = open()) {
            data.write(IDENTITY);
            data.of("wal");
            assertThat(data.root().resolve("member/snap/db"))
                    .as("not before it can start without what it was told at first")
                    .doesNotExist();
            data.reach(Stage.STARTED);
            assertThat(data.root().resolve("member/snap/db")).isRegularFile().isNotEmptyFile();
            assertThat(data.root().resolve("member/wal")).isDirectory();
        }
    }

    @Test
    void aMemberWhoseDirectoryWasTakenAwayBeginsAnew() throws IOException {
        try (DataDirectory data = open()) {
            data.write(IDENTITY.at(Stage.STARTED));
        }
        Files.move(parent.resolve("data/member"), parent.resolve("data/member-removed-archive"));
        try (DataDirectory data = open()) {
            assertThat(data.identity()).isEmpty();
        }
    }

    @Test
    void dataWithoutTheirIdentityAreNotTakenForNone() throws IOException {
        try (DataDirectory data = open()) {
            data.write(IDENTITY.at(Stage.STARTED));
            Files.writeString(data.of("storage").resolve("CURRENT"), "gen-1");
        }
        Files.delete(parent.resolve("data/member/kvorum.identity"));
        assertThatThrownBy(this::open)
                .isInstanceOf(ComponentException.class)
                .hasMessageContainingAll(
                        "contains member data, but its file kvorum.identity is missing", "kvorumutl salvage");
    }

    @Test
    void theReleaseThatServedLastIsRemembered() {
        Path directory = parent.resolve("data");
        assertThat(DataDirectory.lastRelease(directory)).isEmpty();
        try (DataDirectory data = open()) {
            data.noteRelease("Kvorum 2");
            data.noteRelease("Kvorum 1");
        }
        assertThat(DataDirectory.lastRelease(directory)).contains("Kvorum 1");
    }

    private static Set<String> namesBelow(Path directory) throws IOException {
        try (Stream<Path> entries = Files.walk(directory)) {
            return entries.map(entry -> directory.relativize(entry).toString()).collect(Collectors.toSet());
        }
    }

    @Test
    void whatABrokenFirstStartLeftAndWhatAVolumeHasAreNoObstacle() throws IOException {
        Files.createDirectories(parent.resolve("data/lost+found"));
        Files.createDirectories(parent.resolve("data/.snapshot"));
        Files.createDirectories(parent.resolve("data/member"));
        Files.writeString(parent.resolve("data/.gitkeep"), "");
        Files.writeString(parent.resolve("data/.nfs000000000012"), "");
        Files.writeString(parent.resolve("data/member/kvorum.identity.draft"), "form");
        try (DataDirectory data = open()) {
            data.write(IDENTITY);
        }
        try (DataDirectory data = open()) {
            assertThat(data.identity()).contains(IDENTITY);
        }
    }

    @Test
    void aVolumeForTheLogIsEmptyWithWhatItsFileSystemPutThere() throws IOException {
        Path volume = Files.createDirectories(parent.resolve("volume"));
        Files.createDirectory(volume.resolve("lost+found"));
        try (DataDirectory data = RealDirectories.open(parent.resolve("data"), Optional.of(volume))) {
            assertThat(data.isEmpty("wal")).isTrue();
            Files.writeString(volume.resolve("FORMAT"), "");
            assertThat(data.isEmpty("wal")).isFalse();
        }
    }

    @Test
    void aStageIsKeptAndNoneIsGoneBackTo() {
        try (DataDirectory data = open()) {
            data.write(IDENTITY);
            data.reach(Stage.STARTED);
            data.reach(Stage.PROMISED);
        }
        try (DataDirectory data = open()) {
            assertThat(data.identity()).contains(IDENTITY.at(Stage.STARTED));
        }
    }

    @Test
    void c67_aLogDirectoryThatCannotBeWrittenIsNamed() throws IOException {
        Path file = Files.writeString(parent.resolve("file"), "");
        assertThatThrownBy(() -> RealDirectories.open(parent.resolve("data"), Optional.of(file)))
                .isInstanceOf(ComponentException.class)
                .hasMessageStartingWith("cannot write to WAL directory: ")
                .hasMessageContaining(file.toString());
    }

    @Test
    void c67_aPlaceThatCannotBeADirectoryIsNamedWithTheReason() throws IOException {
        Files.writeString(parent.resolve("data"), "");
        assertThatThrownBy(this::open)
                .isInstanceOf(ComponentException.class)
                .hasMessage(
                        "cannot access data directory " + parent.resolve("data") + ": a file with this name exists");
    }

    @Test
    void theLogMayBeElsewhere() {
        Path wal = parent.resolve("fast/wal");
        try (DataDirectory data = RealDirectories.open(parent.resolve("data"), Optional.of(wal))) {
            assertThat(data.of("wal")).isEqualTo(wal).isDirectory();
            assertThat(data.of("storage")).isEqualTo(data.root().resolve("member/storage"));
        }
    }

    @Test
    void nothingIsWrittenToAVolumeThatWasMountedLater() throws IOException {
        try (DataDirectory data = open()) {
            Files.move(data.root(), parent.resolve("hidden"));
            Path other = Files.createDirectories(data.root().resolve("member"));

            assertThatThrownBy(() -> data.write(IDENTITY)).hasMessageContaining("was replaced");
            assertThatThrownBy(data.exportPositions()::appendToDraft).hasMessageContaining("was replaced");
            assertThat(other).isEmptyDirectory();
        }
    }

    @Test
    void aFormerLogThatIsInaccessibleDoesNotCountAsLost() throws IOException {
        Path mount = parent.resolve("mount");
        Files.createDirectories(mount.resolve("log"));
        try (DataDirectory data = RealDirectories.open(parent.resolve("data"), Optional.of(mount.resolve("log")))) {
            data.write(IDENTITY);
            data.noteWalDirectory();
        }
        Files.move(mount, parent.resolve("elsewhere"));
        try (DataDirectory data = open()) {
            assertThatCode(data::requireNoLogElsewhere).doesNotThrowAnyException();

            Files.createSymbolicLink(mount, mount);

            assertThatThrownBy(data::requireNoLogElsewhere)
                    .isInstanceOf(ComponentException.class)
                    .hasMessageContainingAll("cannot access " + mount.resolve("log"), "if that log is obsolete");
        }
    }
}
