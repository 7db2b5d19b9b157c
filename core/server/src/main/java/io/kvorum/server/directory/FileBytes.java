package io.kvorum.server.directory;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;

/** Reads from anywhere in a file. Any thread. */
public final class FileBytes {
    private FileBytes() {}

    /**
     * Fills {@code target} from {@code position} on as far as there are bytes; gives their number.
     *
     * @param file named if that fails, which is thrown as {@link UncheckedIOException}
     */
    public static int read(Path file, FileChannel channel, long position, ByteBuffer target) {
        try {
            int before = target.position();
            while (target.hasRemaining() && channel.read(target, position + target.position() - before) > 0) {
                continue; // Until it is full or the file ends.
            }
            return target.position() - before;
        } catch (IOException failure) {
            throw new UncheckedIOException("cannot read " + file, failure);
        }
    }
}
