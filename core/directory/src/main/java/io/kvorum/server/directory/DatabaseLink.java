package io.kvorum.server.directory;

import io.kvorum.spi.volume.Volume;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.slf4j.LoggerFactory;

/**
 * Makes a copy of {@code member/snap/db} fail, because scripts for etcd take it for a backup.
 *
 * <p>The path must remain a regular file: k0s and many startup scripts otherwise conclude that the member has no data, and add it to its
 * cluster again. Permissions do not stop root. So it becomes a link to a namespace file of Linux, which is regular, but which no process
 * can read or write. etcd cannot open it either.
 */
public final class DatabaseLink {
    private static final Path TARGET = Path.of("/proc/self/ns/mnt");

    private DatabaseLink() {}

    /** Replaces the text that {@link EtcdTraces} has left, if this system has such a file. The caller holds the directory's lock. */
    public static void createIn(Path dataDirectory) {
        MemberPlaces places = MemberPlaces.in(dataDirectory);
        Path database = EtcdTraces.database(places);
        Path link = database.resolveSibling("db.link");
        try {
            if (Files.isRegularFile(TARGET) && EtcdTraces.hasNotice(places, database)) {
                Files.deleteIfExists(link);
                Files.createSymbolicLink(link, TARGET);
                Volume.local().rename(link, database);
                Volume.local().syncDirectory(database.getParent());
            }
        } catch (IOException failure) {
            LoggerFactory.getLogger(DatabaseLink.class)
                    .warn("cannot prevent copies of {}, which are not backups: {}", database, failure.toString());
        }
    }

    static boolean isAt(Path file) throws IOException {
        return Files.isSymbolicLink(file) && Files.readSymbolicLink(file).equals(TARGET);
    }
}
