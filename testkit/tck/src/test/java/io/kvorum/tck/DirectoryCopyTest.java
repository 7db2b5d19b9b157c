package io.kvorum.tck;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Parts replace files while a crash is being played. */
final class DirectoryCopyTest {
    /** Each replacement fails at most one attempt, so the copy succeeds within its 1,000 attempts under any schedule. */
    private static final int REPLACEMENTS_PER_COPY = 500;

    private final Semaphore replacements = new Semaphore(0);

    @TempDir
    Path root;

    @Test
    void aDirectoryWhoseFilesVanishIsCopiedAgain() throws IOException {
        Path live = Files.createDirectory(root.resolve("live"));
        Files.writeString(live.resolve("content"), "there");
        AtomicBoolean stop = new AtomicBoolean();
        CompletableFuture<Void> part =
                CompletableFuture.runAsync(() -> replaceFiles(live, stop), task -> new Thread(task).start());
        try {
            for (int i = 0; i < 200; i++) {
                replacements.drainPermits();
                replacements.release(REPLACEMENTS_PER_COPY);
                assertThat(DirectoryCopy.of(live).resolve("content")).hasContent("there");
            }
        } finally {
            stop.set(true);
            replacements.release();
        }
        part.join();
    }

    private void replaceFiles(Path live, AtomicBoolean stop) {
        try {
            while (!stop.get()) {
                replacements.acquireUninterruptibly();
                Path draft = Files.writeString(live.resolve("draft"), "there");
                Files.move(draft, live.resolve("content"), StandardCopyOption.ATOMIC_MOVE);
            }
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }
}
