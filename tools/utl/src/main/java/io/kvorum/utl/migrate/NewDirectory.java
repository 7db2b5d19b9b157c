package io.kvorum.utl.migrate;

import io.kvorum.spi.ComponentException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * A directory that is written beside its place, and moved there when it is whole. Otherwise it is taken away, also if the process is asked to
 * end meanwhile.
 */
final class NewDirectory implements AutoCloseable {
    private static final int ATTEMPTS = 10;

    private final Path target;
    private final Path part;
    private final Thread hook = new Thread(this::remove, "kvorumutl-remove");

    /** @throws ComponentException if there is something in its place */
    NewDirectory(Path target) throws IOException {
        this.target = target.toAbsolutePath().normalize();
        this.part = this.target.resolveSibling(this.target.getFileName() + ".part");
        if (Files.exists(target) && !isEmptyDirectory(target)) {
            throw new ComponentException(target + " is not empty; choose a new directory");
        }
        remove();
        Files.createDirectories(part);
        Runtime.getRuntime().addShutdownHook(hook);
    }

    private static boolean isEmptyDirectory(Path directory) throws IOException {
        if (!Files.isDirectory(directory)) {
            return false;
        }
        try (Stream<Path> entries = Files.list(directory)) {
            return entries.findAny().isEmpty();
        }
    }

    /** Where to write. */
    Path path() {
        return part;
    }

    /** Everything is written. */
    void finish() throws IOException {
        Files.deleteIfExists(target);
        Files.move(part, target, StandardCopyOption.ATOMIC_MOVE);
    }

    /** What is written meanwhile is deleted, too. */
    private void remove() {
        for (int i = 0; i < ATTEMPTS && !isRemoved(); i++) {
            Thread.onSpinWait();
        }
    }

    private boolean isRemoved() {
        if (!Files.exists(part)) {
            return true;
        }
        try (Stream<Path> all = Files.walk(part)) {
            List<Path> innerFirst = all.sorted(Comparator.reverseOrder()).toList();
            for (Path each : innerFirst) {
                Files.deleteIfExists(each);
            }
            return true;
        } catch (IOException | UncheckedIOException changed) {
            return false;
        }
    }

    @Override
    public void close() {
        try {
            Runtime.getRuntime().removeShutdownHook(hook);
        } catch (IllegalStateException ending) {
            return; // The hook does it.
        }
        remove();
    }
}
