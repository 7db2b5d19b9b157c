package io.kvorum.simulation.node;

import io.kvorum.spi.volume.Volume;
import io.kvorum.spi.volume.Volumes;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;

/** The real files of one plug-in on one simulated disk. They outlast crashes of the member, until the disk is discarded. */
final class RealFolder {
    private final Path folder;
    private final AtCrash atCrash;
    private Optional<Runnable> closePrevious = Optional.empty();
    private int crashes;

    RealFolder(Path folder, AtCrash atCrash) {
        this.folder = folder;
        this.atCrash = atCrash;
    }

    /** Opens an instance of the plug-in on the files that the previous instance left. */
    <T> T open(Function<Path, T> open, Consumer<T> close) {
        try {
            if (closePrevious.isPresent() && atCrash == AtCrash.KILLED) {
                Path previous = files();
                crashes++;
                copy(previous, files());
                close();
                Volumes.deleteRecursively(Volume.local(), previous);
            }
            close();
            T instance = open.apply(Files.createDirectories(files()));
            closePrevious = Optional.of(() -> close.accept(instance));
            return instance;
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    /** Closes the open instance and deletes all files. */
    void discard() {
        close();
        try {
            Volumes.deleteRecursively(Volume.local(), folder);
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    private Path files() {
        return folder.resolve("life-" + crashes);
    }

    private void close() {
        closePrevious.ifPresent(Runnable::run);
        closePrevious = Optional.empty();
    }

    private static void copy(Path from, Path to) throws IOException {
        try (Stream<Path> files = Files.walk(from)) {
            for (Path file : files.toList()) {
                Files.copy(file, to.resolve(from.relativize(file).toString()));
            }
        }
    }
}
