package io.kvorum.tck;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;

/** A copy of a directory beside it: what a process that was killed would leave. */
public final class DirectoryCopy {
    private static final int ATTEMPTS_MAX = 1_000;

    private DirectoryCopy() {}

    /** The part may be at work: when a file vanishes before it is copied, the copy is no state that ever was, and made anew. */
    public static Path of(Path directory) {
        for (int attempt = 1; ; attempt++) {
            try {
                Path copy = Files.createTempDirectory(directory.toAbsolutePath().getParent(), "crashed");
                if (Files.exists(directory)) { // a part that has written nothing leaves nothing
                    Files.walkFileTree(directory, new Copier(directory, copy));
                }
                return copy;
            } catch (NoSuchFileException vanished) {
                if (attempt == ATTEMPTS_MAX) {
                    throw new UncheckedIOException("cannot copy " + directory + ": its files keep changing", vanished);
                }
            } catch (IOException e) {
                throw new UncheckedIOException("cannot copy " + directory, e);
            }
        }
    }

    private static final class Copier extends SimpleFileVisitor<Path> {
        private final Path from;
        private final Path to;

        Copier(Path from, Path to) {
            this.from = from;
            this.to = to;
        }

        @Override
        public FileVisitResult preVisitDirectory(Path directory, BasicFileAttributes attributes) throws IOException {
            Files.createDirectories(to.resolve(from.relativize(directory).toString()));
            return FileVisitResult.CONTINUE;
        }

        @Override
        public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) throws IOException {
            Files.copy(file, to.resolve(from.relativize(file).toString()));
            return FileVisitResult.CONTINUE;
        }
    }
}
