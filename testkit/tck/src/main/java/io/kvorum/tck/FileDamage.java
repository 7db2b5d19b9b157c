package io.kvorum.tck;

import io.kvorum.spi.Bytes;
import io.kvorum.spi.Experimental;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;

/**
 * Damages data in a plug-in's files without knowing their format. The files are changed in place, so they may be open or mapped.
 * Experimental until a third-party plug-in's tests use it.
 */
@Experimental
public final class FileDamage {
    private static final int MARKER_BYTES = 8;

    private FileDamage() {}

    /** Flips the last bit of every stored copy of {@code data}, which must end in 8 random bytes. Returns false if there is none. */
    public static boolean flipLastBit(Path directory, Bytes data) {
        byte[] marker = data.slice(data.length() - MARKER_BYTES, MARKER_BYTES).toByteArray();
        boolean found = false;
        try {
            for (Path file : DirectoryCopy.entries(directory)) {
                found |= Files.isRegularFile(file) && flipIn(file, new String(marker, StandardCharsets.ISO_8859_1));
            }
            return found;
        } catch (NoSuchFileException deletedInTheBackground) {
            return flipLastBit(directory, data) || found;
        } catch (IOException failure) {
            throw new UncheckedIOException("cannot damage the files in " + directory, failure);
        }
    }

    private static boolean flipIn(Path file, String marker) throws IOException {
        // Windows does not let a locked file be read, and lock files are too short to matter.
        String content = Files.size(file) < MARKER_BYTES ? "" : Files.readString(file, StandardCharsets.ISO_8859_1);
        for (int at = content.indexOf(marker); at >= 0; at = content.indexOf(marker, at + 1)) {
            try (RandomAccessFile open = new RandomAccessFile(file.toFile(), "rw")) {
                open.seek(at + MARKER_BYTES - 1L);
                open.write(marker.charAt(MARKER_BYTES - 1) ^ 1);
            }
        }
        return content.contains(marker);
    }
}
