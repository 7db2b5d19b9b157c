package io.kvorum.server.directory;

import static org.assertj.core.api.Assertions.assertThat;

import io.kvorum.tck.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sun.misc.Signal;

/** A directory has all of a member or nothing. */
final class UnfinishedMemberTest {
    @TempDir
    Path home;

    private static void write(Path file) throws IOException {
        Files.createDirectories(file.getParent());
        Files.writeString(file, "rows");
    }

    @Test
    void whatWasWrittenIsTakenAwayAndWhatWasThereStays() throws IOException {
        write(home.resolve("data/notes"));
        Path log = home.resolve("log");
        try (UnfinishedMember member = new UnfinishedMember(home.resolve("data"), Optional.of(log))) {
            write(home.resolve("data/member/storage/rows"));
            write(home.resolve("data/kvorum.identity"));
            write(log.resolve("segment"));
            assertThat(member.isUnwanted()).isFalse();
        }
        assertThat(home.resolve("data")).isDirectoryContaining("glob:**notes");
        assertThat(home.resolve("data/member")).doesNotExist();
        assertThat(home.resolve("data/kvorum.identity")).doesNotExist();
        assertThat(log).doesNotExist();
    }

    @Test
    void directoriesThatWereEmptyAreEmptiedAgain() throws IOException {
        Path files = Files.createDirectories(home.resolve("data/member"));
        write(home.resolve("volume/lost+found/file"));
        Path log = Files.createSymbolicLink(home.resolve("log"), home.resolve("volume"));
        UnfinishedMember member = new UnfinishedMember(home.resolve("data"), Optional.of(log));
        write(files.resolve("storage/rows"));
        write(log.resolve("segment"));
        member.close();
        assertThat(log.resolve("segment")).doesNotExist();
        assertThat(log.resolve("lost+found/file")).exists();
        assertThat(files).isEmptyDirectory();
    }

    @Test
    void anotherMembersLogKeepsItsNewFiles() throws IOException {
        Path log = home.resolve("log");
        write(log.resolve("first"));
        UnfinishedMember member = new UnfinishedMember(home.resolve("data"), Optional.of(log));
        write(log.resolve("second"));
        member.close();
        assertThat(log.resolve("first")).exists();
        assertThat(log.resolve("second")).exists();
    }

    @Test
    void whatIsFinishedStays() throws IOException {
        try (UnfinishedMember member = new UnfinishedMember(home.resolve("data"), Optional.empty())) {
            write(home.resolve("data/member/storage/rows"));
            member.finish();
        }
        assertThat(home.resolve("data/member/storage/rows")).exists();
    }

    /** Ctrl-C ends the work, and not the process that has to clear up after it. */
    @Test
    void aSignalMakesItUnwanted() {
        try (UnfinishedMember member = new UnfinishedMember(home.resolve("data"), Optional.empty())) {
            // Not INT, which a JVM ignores that a shell has started in the background
            Signal.raise(new Signal("TERM"));
            Await.until(member::isUnwanted, 60, "the signal arrives");
        }
    }

    /** A loop of links stands in for a temporary error such as ESTALE. */
    @Test
    void aDirectoryThatWasInaccessibleAtFirstIsNotDeleted() throws IOException {
        write(home.resolve("volume/log/segment"));
        Path mount = Files.createSymbolicLink(home.resolve("mount"), home.resolve("mount"));
        UnfinishedMember member = new UnfinishedMember(home.resolve("data"), Optional.of(mount.resolve("log")));
        Files.delete(mount);
        Files.createSymbolicLink(mount, home.resolve("volume"));

        member.close();

        assertThat(home.resolve("volume/log/segment")).exists();
    }
}
