package io.kvorum.formats;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.LinkedHashMap;
import java.util.Map;

/** The device and inode numbers that some directories had at one moment. A mount, a move or a deletion changes them. */
public record DirectoryKeys(Map<Path, String> keys) {
    public static final DirectoryKeys NONE = new DirectoryKeys(Map.of());

    public static DirectoryKeys of(Path directory) throws IOException {
        return NONE.and(directory);
    }

    /** {@link #NONE} if the directory does not exist yet, or cannot be read. */
    public static DirectoryKeys ofExisting(Path directory) {
        try {
            return Files.exists(directory) ? of(directory) : NONE;
        } catch (IOException unknown) {
            return NONE;
        }
    }

    public DirectoryKeys and(Path directory) throws IOException {
        Map<Path, String> more = new LinkedHashMap<>(keys);
        more.put(directory, keyOf(directory));
        return new DirectoryKeys(more);
    }

    /** Empty if there is no such file. */
    public static String keyOf(Path path) throws IOException {
        try {
            return String.valueOf(
                    Files.readAttributes(path, BasicFileAttributes.class).fileKey());
        } catch (NoSuchFileException missing) {
            return "";
        }
    }

    /** False after an I/O error, which proves nothing; the log or the storage reports a failing disk. */
    public boolean haveChanged() {
        try {
            for (Map.Entry<Path, String> known : keys.entrySet()) {
                if (!keyOf(known.getKey()).equals(known.getValue())) {
                    return true;
                }
            }
            return false;
        } catch (IOException unknown) {
            return false;
        }
    }

    /** Call it before opening, renaming or deleting a file by its path, which may now lead into another volume's data. */
    public void requireUnchanged() throws IOException {
        if (haveChanged()) {
            throw new IOException(
                    "a directory was replaced, unmounted or deleted while it was in use: " + keys.keySet());
        }
    }
}
