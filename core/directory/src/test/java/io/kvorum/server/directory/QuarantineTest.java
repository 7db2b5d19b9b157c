package io.kvorum.server.directory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kvorum.spi.MemberId;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class QuarantineTest {

    private static final String NAME = "damaged-20260101T000000.000Z";

    private static DataDirectory filled(Path root, Optional<Path> log) throws IOException {
        DataDirectory directory = RealDirectories.open(root, log);
        directory.write(new NodeIdentity(1, new MemberId(2), "raft", "file", "mapdb", NodeIdentity.Stage.STARTED));
        Files.writeString(directory.of("storage").resolve("rows"), "rows");
        Files.writeString(directory.of("wal").resolve("segment"), "entries");
        directory.markLost("rolled back");
        return directory;
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 3, 4, 5})
    void theNextStartFinishesAnInterruptedMove(int moved, @TempDir Path root) throws IOException {
        filled(root, Optional.empty()).close();
        Files.writeString(root.resolve("member/kvorum.moving"), NAME);
        Path target = Files.createDirectories(root.resolve(NAME).resolve("member"));
        for (String entry : List.of("kvorum.identity", "kvorum.lost", "snap", "storage", "wal")
                .subList(0, moved)) {
            Files.move(root.resolve("member").resolve(entry), target.resolve(entry));
        }
        try (DataDirectory directory = RealDirectories.open(root, Optional.empty())) {
            assertThat(directory.identity()).isEmpty();
            assertThat(directory.lostMark()).isEmpty();
            assertThat(directory.holdsData()).isFalse();
        }
        assertThat(target.resolve("storage/rows")).hasContent("rows");
        assertThat(target.resolve("wal/segment")).hasContent("entries");
        assertThat(target.resolve("kvorum.identity")).exists();
        assertThat(root.resolve("member/kvorum.moving")).doesNotExist();
    }

    @Test
    void aLogThatAnotherMemberUsesIsNotMoved(@TempDir Path root) throws IOException {
        Path log = root.resolve("log");
        try (DataDirectory directory = filled(root.resolve("data"), Optional.of(log));
                FileChannel other =
                        FileChannel.open(log.resolve("LOCK"), StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
            assertThat(other.lock().isValid()).isTrue();
            assertThatThrownBy(directory::moveDataAside).hasMessageContaining("in use by another member");
            assertThat(log.resolve("segment")).exists();
        }
    }

    @Test
    void aMemberIsNotReplacedWhileItsLogIsInAnotherDirectory(@TempDir Path root) throws IOException {
        Path data = root.resolve("data");
        Path log = root.resolve("log");
        try (DataDirectory directory = filled(data, Optional.of(log))) {
            directory.noteWalDirectory();
            directory.requireReplaceable();
        }
        try (DataDirectory directory = RealDirectories.open(data, Optional.of(root.resolve("misspelled")))) {
            assertThatThrownBy(directory::requireReplaceable).hasMessageContaining("--wal-dir=" + log);
            Files.delete(log.resolve("segment"));
            directory.requireReplaceable();
            Files.write(data.resolve("member/kvorum.wal-dir"), new byte[] {'/', 0, -1});
            directory.requireReplaceable();
        }
    }

    @Test
    void aDiskWithoutRoomForASecondCopyIsReported(@TempDir Path root) throws IOException {
        try (DataDirectory directory = filled(root, Optional.empty())) {
            directory.requireReplaceable();
            try (RandomAccessFile sparse =
                    new RandomAccessFile(directory.of("storage").resolve("rows").toFile(), "rw")) {
                sparse.setLength(root.toFile().getTotalSpace() + 1);
            }
            assertThatThrownBy(directory::requireReplaceable).hasMessageContaining("Enlarge the disk");
        }
    }
}
