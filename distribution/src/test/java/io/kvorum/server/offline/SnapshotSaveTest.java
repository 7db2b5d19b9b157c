package io.kvorum.server.offline;

import static org.assertj.core.api.Assertions.assertThat;

import io.kvorum.cli.Failure;
import io.kvorum.cli.Surroundings;
import io.kvorum.server.Kvorum;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class SnapshotSaveTest {
    @Test
    void aFailureAfterTheDownloadHasBegunNamesTheTarget(@TempDir Path directory) throws IOException {
        Files.createDirectory(directory.resolve("backups"));
        try (Kvorum server = Kvorum.embedded().inMemory().port(0).start()) {
            CommandRun run = CommandRun.run(
                    directory, "kvorumctl", "snapshot save backups --endpoints=" + server.clientEndpoint());
            assertThat(run.status()).isEqualTo(5);
            assertThat(run.error()).contains("could not save the snapshot as backups: is a directory");
        }
        assertThat(directory.toFile().list()).containsExactly("backups");
    }

    @Test
    void overlappingSavesEachInstallAWholeBackup(@TempDir Path directory) throws Exception {
        try (Kvorum server = Kvorum.embedded().inMemory().port(0).start()) {
            PausedSave first = new PausedSave(directory, server);
            PausedSave second = new PausedSave(directory, server);

            first.finish();
            assertWhole(directory.resolve("nightly.db"));
            second.finish();
        }
        assertWhole(directory.resolve("nightly.db"));
        assertThat(directory.toFile().list()).containsExactly("nightly.db");
    }

    @Test
    void removesTheFilesOfKilledSavesAndNoOthers(@TempDir Path directory) throws IOException {
        List<String> others = List.of("nightly.db.20270104.part", "weekly.db.kvorum-0123abcd.part", "nightly-db.part");
        for (String name : others) {
            Files.writeString(directory.resolve(name), "data");
        }
        Files.writeString(directory.resolve("nightly.db.part"), "data");
        Files.writeString(directory.resolve("nightly.db.kvorum-0123abcd.part"), "data");
        Files.setLastModifiedTime(
                Files.createFile(directory.resolve("nightly.db.kvorum-0.part")), FileTime.fromMillis(0));

        try (Kvorum server = Kvorum.embedded().inMemory().port(0).start()) {
            CommandRun.ctl(directory, "snapshot save nightly.db --endpoints=" + server.clientEndpoint());
        }

        assertThat(directory.toFile().list())
                .containsAll(others)
                .contains("nightly.db")
                .hasSize(others.size() + 1);
    }

    @Test
    void savesUnderANameThatLeavesNoRoomForASuffix(@TempDir Path directory) {
        String name = "n".repeat(250);
        try (Kvorum server = Kvorum.embedded().inMemory().port(0).start()) {
            CommandRun.ctl(directory, "snapshot save " + name + " --endpoints=" + server.clientEndpoint());
        }
        assertThat(directory.toFile().list()).containsExactly(name);
    }

    private static void assertWhole(Path backup) throws IOException, NoSuchAlgorithmException {
        byte[] content = Files.readAllBytes(backup);
        assertThat(content.length).isGreaterThan(32);
        assertThat(content)
                .endsWith(MessageDigest.getInstance("SHA-256").digest(Arrays.copyOf(content, content.length - 32)));
    }

    /** A command that pauses when it registers its interrupt handler, which it does right after creating its temporary file. */
    private static final class PausedSave implements Surroundings {
        private final CompletableFuture<Void> paused = new CompletableFuture<>();
        private final CompletableFuture<Void> resumed = new CompletableFuture<>();
        private final CompletableFuture<CommandRun> result;

        PausedSave(Path directory, Kvorum server) throws Exception {
            String line = "snapshot save nightly.db --endpoints=" + server.clientEndpoint();
            result = CompletableFuture.supplyAsync(
                    () -> CommandRun.run(directory, "kvorumctl", line, this), task -> new Thread(task).start());
            paused.get(1, TimeUnit.MINUTES);
            // Stands in for a partial download, because an empty file is never taken for abandoned at once.
            for (File part : Objects.requireNonNull(directory.toFile().listFiles())) {
                Files.writeString(part.toPath(), "begun");
            }
        }

        void finish() throws Exception {
            resumed.complete(null);
            CommandRun run = result.get(1, TimeUnit.MINUTES);
            assertThat(run.status()).as(run.error()).isZero();
        }

        @Override
        public void onInterrupt(Interruption interruption) {
            paused.complete(null);
            resumed.orTimeout(1, TimeUnit.MINUTES).join();
        }

        @Override
        public boolean hasTerminal() {
            return false;
        }

        @Override
        public int columns() {
            return 80;
        }

        @Override
        public String askPassword(String prompt) {
            throw new UnsupportedOperationException();
        }

        @Override
        public int run(ProcessBuilder program) {
            throw new UnsupportedOperationException();
        }

        @Override
        public void end(Failure failure) {
            throw failure;
        }
    }
}
