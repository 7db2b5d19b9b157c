package io.kvorum.server.directory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kvorum.e2e.fixtures.SmallDisk;
import io.kvorum.server.directory.FormerLayout.Step;
import io.kvorum.server.directory.NodeIdentity.Stage;
import io.kvorum.spi.ComponentException;
import io.kvorum.spi.MemberId;
import io.kvorum.spi.volume.Volume;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A member's directory as earlier releases left it becomes one of today, wherever the move is cut short. */
final class FormerLayoutTest {
    private static final NodeIdentity IDENTITY =
            new NodeIdentity(1, new MemberId(2), "raft", "chronicle", "mapdb", Stage.STARTED);

    /** What the parts had written, and where it belongs. */
    private static final Map<String, String> FILES = Map.of(
            "storage/CURRENT", "member/storage/CURRENT",
            "wal/seg-1/entries", "member/wal/seg-1/entries",
            "consensus/votes", "member/consensus/votes",
            "snapshot/received", "member/snap/spool/received");

    @TempDir
    Path parent;

    private Path data;

    @BeforeEach
    void anEarlierReleaseHasRun() throws IOException {
        anEarlierReleaseHasRunIn("data");
    }

    private void anEarlierReleaseHasRunIn(String name) throws IOException {
        data = parent.resolve(name);
        for (String file : FILES.keySet()) {
            Files.createDirectories(data.resolve(file).getParent());
            Files.writeString(data.resolve(file), "in " + file);
        }
        Files.writeString(data.resolve("kvorum.lock"), "4711\n");
        Files.writeString(data.resolve("kvorum.identity"), formerIdentity());
    }

    /** The same text with the format that earlier releases wrote. */
    private static String formerIdentity() {
        return formerIdentity("format=2", "stage=started");
    }

    private static String formerIdentity(String format, String stage) {
        String text = new String(IDENTITY.encode(), StandardCharsets.UTF_8)
                .replace("format=3", format)
                .replace("stage=started", stage);
        String lines = text.substring(0, text.indexOf("checksum="));
        CRC32C sum = new CRC32C();
        sum.update(lines.getBytes(StandardCharsets.UTF_8));
        return lines + "checksum=" + Long.toHexString(sum.getValue()) + "\n";
    }

    private DataDirectory open() {
        return DataDirectory.open(Volume.local(), InstantSource.system(), data, Optional.empty(), false);
    }

    private void requireWhole() throws IOException {
        for (Map.Entry<String, String> file : FILES.entrySet()) {
            assertThat(data.resolve(file.getValue())).hasContent("in " + file.getKey());
            assertThat(data.resolve(file.getKey())).doesNotExist();
        }
        assertThat(data.resolve("kvorum.lock")).doesNotExist();
    }

    @Test
    void everythingIsMovedOnce() throws IOException {
        for (int start = 0; start < 2; start++) {
            try (DataDirectory opened = open()) {
                assertThat(opened.identity()).contains(IDENTITY);
                assertThat(opened.of("wal")).isEqualTo(data.resolve("member/wal"));
            }
            requireWhole();
        }
    }

    @ParameterizedTest
    @CsvSource({"started=true, STARTED", "started=false, PROMISED"})
    void theFirstFormatIsKnownToo(String line, Stage stage) throws IOException {
        Files.writeString(data.resolve("kvorum.identity"), formerIdentity("format=1", line));
        try (DataDirectory opened = open()) {
            assertThat(opened.identity())
                    .contains(new NodeIdentity(1, new MemberId(2), "raft", "chronicle", "mapdb", stage));
        }
        requireWhole();
    }

    @Test
    void aStartThatIsKilledAfterAnyStepIsFinishedByTheNextOne() throws IOException {
        int all = steps().size();
        assertThat(all).as("identity, notice, four entries, lock, notice").isEqualTo(8);
        for (int done = 0; done <= all; done++) {
            anEarlierReleaseHasRunIn("after-" + done);
            for (Step step : steps().subList(0, done)) {
                step.run();
            }
            boolean moved = done >= 2;
            assertThat(Files.readString(data.resolve("kvorum.identity")))
                    .as("earlier releases refuse it before anything has moved, %s steps", done)
                    .startsWith(moved ? "format=3" : "format=2");
            try (DataDirectory opened = open()) {
                assertThat(opened.identity()).contains(IDENTITY);
            }
            requireWhole();
        }
    }

    private List<Step> steps() throws IOException {
        Files.createDirectories(data.resolve("member"));
        FormerLayout former = new FormerLayout(data, MemberPlaces.in(data), part -> true);
        return former.steps(former.identity(false));
    }

    @Test
    void anEarlierReleaseThatIsAtWorkThereIsNotDisturbed() throws IOException {
        try (DirectoryLock atWork = DirectoryLock.take(Volume.local(), data, data.resolve("kvorum.lock"), false)) {
            assertThatThrownBy(this::open).hasMessageContaining("is in use by process");
            assertThat(data.resolve("storage/CURRENT")).exists();
            assertThat(data.resolve("kvorum.identity"))
                    .hasContent(formerIdentity().strip());
        }
        open().close();
        requireWhole();
    }

    @Test
    void aLinkMovesUnlessItWouldLeadElsewhere() throws IOException {
        Path disk = Files.move(data.resolve("wal"), parent.resolve("disk"));
        Files.createSymbolicLink(data.resolve("wal"), disk);
        Files.move(data.resolve("storage"), parent.resolve("other"));
        Files.createSymbolicLink(data.resolve("storage"), Path.of("../other"));
        for (int start = 0; start < 2; start++) {
            try (DataDirectory opened = open()) {
                assertThat(opened.of("wal")).isEqualTo(data.resolve("member/wal"));
                assertThat(opened.of("wal").resolve("seg-1/entries")).exists();
                assertThat(opened.of("storage")).isEqualTo(data.resolve("storage"));
                assertThat(opened.of("storage").resolve("CURRENT")).exists();
            }
        }
    }

    @Test
    void anEmptyDirectoryWhoseDiskIsMissingStaysWhereTheDiskWillBe() throws IOException {
        Path disk = Files.move(data.resolve("wal"), parent.resolve("disk"));
        Files.createDirectory(data.resolve("wal"));
        try (DataDirectory opened = open()) {
            assertThat(opened.of("wal")).isEqualTo(data.resolve("wal"));
            assertThat(opened.isEmpty("wal")).isTrue();
            Files.createFile(opened.of("wal").resolve("LOCK")); // The log is opened, and refused as it is empty.
        }
        open().close();
        Files.delete(data.resolve("wal/LOCK"));
        Files.delete(data.resolve("wal"));
        Files.move(disk, data.resolve("wal"));
        try (DataDirectory opened = open()) {
            assertThat(opened.of("wal").resolve("seg-1/entries")).exists();
        }
        Files.move(data.resolve("wal"), data.resolve("member/wal"));
        try (DataDirectory opened = open()) {
            assertThat(opened.of("wal")).as("moved by hand").isEqualTo(data.resolve("member/wal"));
        }
    }

    @Test
    void aLinkToADiskThatIsMissingIsNotForgotten() throws IOException {
        Files.move(data.resolve("wal"), parent.resolve("disk"));
        Files.createSymbolicLink(data.resolve("wal"), parent.resolve("mnt"));
        open().close();
        Files.move(parent.resolve("disk"), parent.resolve("mnt"));
        try (DataDirectory opened = open()) {
            assertThat(opened.of("wal").resolve("seg-1/entries")).exists();
        }
    }

    @Test
    @Tag("slow")
    void aMountedDiskIsUsedWhereItIs() throws IOException {
        Files.move(data.resolve("storage/CURRENT"), parent.resolve("kept"));
        try (SmallDisk disk = SmallDisk.mount(data.resolve("storage"), 1)) {
            Files.copy(parent.resolve("kept"), disk.root().resolve("CURRENT"));
            for (int start = 0; start < 2; start++) {
                try (DataDirectory opened = open()) {
                    assertThat(opened.identity()).contains(IDENTITY);
                    assertThat(opened.of("storage")).isEqualTo(disk.root());
                    assertThat(opened.of("wal")).isEqualTo(data.resolve("member/wal"));
                }
            }
            assertThat(disk.root().resolve("CURRENT")).hasContent("in storage/CURRENT");
        }
    }

    @Test
    void aLogThatASettingNamesStaysThere() throws IOException {
        Path wal = data.resolve("wal");
        try (DataDirectory opened =
                DataDirectory.open(Volume.local(), InstantSource.system(), data, Optional.of(wal), false)) {
            assertThat(opened.of("wal")).isEqualTo(wal);
        }
        assertThat(wal.resolve("seg-1/entries")).exists();
    }

    @Test
    void nothingIsPutInThePlaceOfOtherData() throws IOException {
        Files.createDirectories(data.resolve("member/storage"));
        Files.writeString(data.resolve("member/storage/CURRENT"), "another");
        assertThatThrownBy(this::open)
                .isInstanceOf(ComponentException.class)
                .hasMessageContaining("both " + data.resolve("storage") + " and " + data.resolve("member/storage"));
        assertThat(data.resolve("storage/CURRENT")).exists();
    }
}
