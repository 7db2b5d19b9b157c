package io.kvorum.utl.source;

import io.kvorum.server.offline.MemberFiles;
import io.kvorum.server.offline.MemberFiles.Access;
import io.kvorum.server.offline.Place;
import io.kvorum.server.offline.SnapshotFile;
import io.kvorum.spi.ComponentException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** Finds out what a path leads to. */
public final class Sources {
    private static final String IDENTITY = "kvorum.identity";
    private static final Path DATABASE = Path.of("member", "snap", "db");

    private static final int DATABASE_BYTES_MIN = 1024;

    private Sources() {}

    /**
     * Opens a snapshot file, or a data directory of Kvorum or etcd. Of both products' directories the file {@code member/snap/db} stands
     * for the directory, as scripts for etcd name it.
     *
     * @param log where a directory has its log if not inside; else null
     * @param patience as of {@link Place}
     * @throws ComponentException with a sentence if it is none of these
     */
    public static Source open(Path path, @Nullable Path log, Duration patience) {
        return open(path, log, patience, false);
    }

    /**
     * The same, with the log entries that the member has not recorded as committed. Some may have been acknowledged, so a cluster that is
     * founded on this member's data needs them.
     */
    public static Source openWithUncommitted(Place place) {
        return open(place.directory(), place.log(), place.patience(), true);
    }

    private static Source open(Path path, @Nullable Path log, Duration patience, boolean withUncommitted) {
        Path directory = directoryOf(path);
        if (isMember(directory)) {
            return new MemberSource(
                    MemberFiles.ofServer().open(new Place(directory, log, patience), Access.READ), withUncommitted);
        }
        if (Files.isDirectory(path) && !isDatabase(path.resolve(DATABASE))) {
            // Only the server can say what is wrong with it.
            return new MemberSource(
                    MemberFiles.ofServer().open(new Place(path, log, patience), Access.READ), withUncommitted);
        }
        try {
            return new FileSource(SnapshotFile.open(Files.isDirectory(path) ? path.resolve(DATABASE) : path));
        } catch (IOException failure) {
            throw new ComponentException("cannot read " + path + ": " + failure, failure);
        }
    }

    /** The data directory that a path means; the path itself if it means none. */
    public static Path directoryOf(Path path) {
        Path absolute = path.toAbsolutePath();
        if (!absolute.endsWith(DATABASE)) {
            return path;
        }
        Path directory = path;
        for (int i = 0; i < DATABASE.getNameCount() && directory != null; i++) {
            directory = directory.getParent();
        }
        return directory == null ? Path.of("") : directory;
    }

    /** A member of Kvorum leaves a few words there instead. */
    private static boolean isDatabase(Path file) {
        return file.toFile().length() >= DATABASE_BYTES_MIN;
    }

    private static boolean isMember(Path directory) {
        return Files.exists(directory.resolve(IDENTITY))
                || Files.exists(directory.resolve("member").resolve(IDENTITY));
    }
}
