package io.kvorum.server.directory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kvorum.server.directory.NodeIdentity.Stage;
import io.kvorum.spi.MemberId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A directory is opened by a program that is no member, or it is said why not. */
final class StoppedDirectoryTest {
    private static final NodeIdentity MEMBER =
            new NodeIdentity(1, new MemberId(2), "raft", "chronicle", "mapdb", Stage.STARTED);

    @TempDir
    Path home;

    private Path data;

    @BeforeEach
    void makeMember() {
        data = home.resolve("data");
        try (DataDirectory directory = RealDirectories.open(data, Optional.empty())) {
            directory.write(MEMBER);
        }
    }

    private static void assertRefused(Path directory, String why) {
        assertThatThrownBy(() -> StoppedDirectory.open(directory, Optional.empty(), false))
                .hasMessageContaining(why);
    }

    @Test
    void itTellsWhoseDataAreThereAndWhere() {
        try (StoppedDirectory directory = StoppedDirectory.open(data, Optional.of(home.resolve("log")), false)) {
            assertThat(directory.identity()).isEqualTo(MEMBER);
            assertThat(directory.of("storage")).isEqualTo(data.resolve("member/storage"));
            assertThat(directory.of("wal")).isEqualTo(home.resolve("log"));
        }
    }

    @Test
    void aMemberAndAProgramKeepEachOtherOut() {
        try (DataDirectory member = RealDirectories.open(data, Optional.empty())) {
            assertThat(member.identity()).contains(MEMBER);
            assertRefused(
                    data, "is in use by process " + ProcessHandle.current().pid());
        }
        try (StoppedDirectory directory = StoppedDirectory.open(data, Optional.empty(), false)) {
            assertThat(directory.release()).isEmpty();
            assertThatThrownBy(() -> RealDirectories.open(data, Optional.empty()))
                    .hasMessageContaining("is in use by");
        }
        RealDirectories.open(data, Optional.empty()).close();
    }

    @Test
    void whatIsNoMembersDirectoryIsCalledWhatItIs() throws IOException {
        assertRefused(home.resolve("none"), "data directory " + home.resolve("none") + " does not exist");
        assertRefused(home, "no member data found in " + home);
        assertRefused(Files.writeString(home.resolve("file"), ""), home.resolve("file") + " is not a directory");
        Path etcd = home.resolve("etcd");
        Files.createDirectories(etcd.resolve("member/wal"));
        Files.writeString(etcd.resolve("member/wal/0.wal"), "");
        assertRefused(etcd, etcd + " is a data directory of etcd");
        Files.createDirectories(data.resolve("member/storage"));
        Files.writeString(data.resolve("member/storage/rows"), "");
        Files.delete(data.resolve("member/kvorum.identity"));
        assertRefused(data, "contains member data, but its file kvorum.identity is missing");
    }
}
