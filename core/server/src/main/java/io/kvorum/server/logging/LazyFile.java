package io.kvorum.server.logging;

import io.kvorum.host.LogFiles;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.jspecify.annotations.Nullable;

/**
 * A log file that is opened for its first line, so that a start with invalid settings neither creates it nor waits for a pipe's reader.
 * If opening it fails although it seemed writable, the lines go to standard error.
 */
final class LazyFile extends OutputStream {
    private final Path path;
    private @Nullable OutputStream file;

    /** @throws IOException if the file is evidently not writable, so that the caller keeps its present outputs */
    LazyFile(Path path) throws IOException {
        if (Files.isDirectory(path) || !Files.isWritable(Files.notExists(path) ? directoryOf(path) : path)) {
            throw new IOException("not writable");
        }
        this.path = path;
    }

    static OutputStream openNow(Path path) throws IOException {
        LogFiles.prepare(path);
        return Files.newOutputStream(path, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
    }

    /** Returns the directory in which a missing file would be created. The path may be a dangling link, but not a loop. */
    private static Path directoryOf(Path missing) throws IOException {
        Path target = missing.toAbsolutePath();
        while (Files.isSymbolicLink(target)) {
            target = target.resolveSibling(Files.readSymbolicLink(target));
        }
        return target.resolveSibling(".");
    }

    @Override
    public void write(int single) throws IOException {
        write(new byte[] {(byte) single}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int offset, int length) throws IOException {
        if (file == null) {
            try {
                file = openNow(path);
            } catch (IOException reportedByTheStart) {
                file = new StandardStream(System.err);
            }
        }
        file.write(bytes, offset, length);
    }

    @Override
    public void close() throws IOException {
        if (file != null) {
            file.close();
        }
    }
}
