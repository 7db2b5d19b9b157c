package io.kvorum.cli.extract;

import io.kvorum.api.mvccpb.KeyValue;
import io.kvorum.spi.volume.Volume;
import io.kvorum.spi.volume.VolumeOutputStream;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * A temporary file of key-value pairs in key order, which keeps a large prefix out of memory. Reading or writing a pair throws unchecked
 * exceptions, so that I/O errors pass through the client's response readers.
 */
public record KeyFile(Path path) {
    /** The file for the pairs at the selected revision. */
    public static KeyFile past(Path directory) {
        return new KeyFile(directory.resolve("past"));
    }

    /** The file for the most recently written pairs of an archive, which identify its cluster. They are in no particular order. */
    public static KeyFile sample(Path directory) {
        return new KeyFile(directory.resolve("sample"));
    }

    /** Creates the file, which must not exist. */
    public Writer create() throws IOException {
        return new Writer(new BufferedOutputStream(VolumeOutputStream.create(Volume.local(), path)));
    }

    public Reader open() throws IOException {
        return new Reader(new BufferedInputStream(Files.newInputStream(path)));
    }

    /** Appends pairs. */
    public record Writer(OutputStream out) implements AutoCloseable {
        public void add(KeyValue pair) {
            try {
                pair.writeDelimitedTo(out);
            } catch (IOException failure) {
                throw new UncheckedIOException(failure);
            }
        }

        @Override
        public void close() throws IOException {
            out.close();
        }
    }

    public record Reader(InputStream in) implements AutoCloseable {
        /** Returns null after the last pair. */
        public @Nullable KeyValue next() {
            try {
                return KeyValue.parseDelimitedFrom(in);
            } catch (IOException failure) {
                throw new UncheckedIOException(failure);
            }
        }

        @Override
        public void close() throws IOException {
            in.close();
        }
    }
}
