package io.kvorum.server.directory;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Distinguishes an etcd data directory from Kvorum's, and creates {@code snap/db}. To detect an existing member, etcd
 * tooling checks for that file and for the directories {@code wal} and {@code snap}.
 */
final class EtcdTraces {
    /** Not a database, so that an etcd that is started here by mistake refuses it before it writes anything. */
    private static final String DATABASE =
            "This member belongs to Kvorum, not to etcd: its data are in ../storage and ../wal.\n";

    private EtcdTraces() {}

    /** Whether etcd has written to this {@code member} directory, which has no Kvorum identity file. */
    static boolean areIn(Path member) throws IOException {
        return Files.isRegularFile(database(member)) && !isOurs(database(member))
                || hasLogOfEtcd(member.resolve("wal"));
    }

    private static boolean hasLogOfEtcd(Path log) throws IOException {
        if (!Files.isDirectory(log)) {
            return false;
        }
        try (Stream<Path> files = Files.list(log)) {
            return files.anyMatch(file -> file.getFileName().toString().endsWith(".wal"));
        }
    }

    private static boolean isOurs(Path database) throws IOException {
        return Files.size(database) == DATABASE.length()
                && MemberPlaces.textOf(database).equals(Optional.of(DATABASE));
    }

    /** Creates a placeholder {@code snap/db}, so that etcd tooling sees that a member has started here. */
    static void leaveIn(Path member) throws IOException {
        Path database = database(member);
        if (!Files.exists(database)) {
            OwnerOnly.createDirectories(database.getParent());
            OwnerOnly.replace(database, DATABASE.getBytes(StandardCharsets.US_ASCII));
        }
    }

    private static Path database(Path member) {
        return member.resolve("snap").resolve("db");
    }
}
