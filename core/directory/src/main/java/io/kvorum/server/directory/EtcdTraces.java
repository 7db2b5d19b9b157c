package io.kvorum.server.directory;

import io.kvorum.spi.volume.Volume;
import io.kvorum.spi.volume.VolumeFile;
import io.kvorum.spi.volume.Volumes;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;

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
    static boolean areIn(MemberPlaces places) throws IOException {
        Volume volume = places.volume();
        Path log = places.of("wal");
        return hasEtcdDatabase(places)
                || (volume.isDirectory(log) && volume.list(log).stream().anyMatch(name -> name.endsWith(".wal")));
    }

    private static boolean hasEtcdDatabase(MemberPlaces places) throws IOException {
        Path file = database(places);
        return places.exists(file)
                && !places.volume().isDirectory(file)
                && !DatabaseLink.isAt(file)
                && !isEmpty(places, file)
                && !hasNotice(places, file);
    }

    /** False if the file cannot be opened, because it may then have data. */
    private static boolean isEmpty(MemberPlaces places, Path file) {
        try (VolumeFile opened = places.volume().open(file, Volume.Mode.READ)) {
            return opened.length() == 0;
        } catch (IOException unreadable) {
            return false;
        }
    }

    static boolean hasNotice(MemberPlaces places, Path file) throws IOException {
        return places.sizeOf(file) == DATABASE.length() && places.textOf(file).equals(Optional.of(DATABASE));
    }

    /** Creates a placeholder {@code snap/db}, so that etcd tooling sees that a member has started here. */
    static void leaveIn(MemberPlaces places) throws IOException {
        Path database = database(places);
        if (!places.exists(database) || (!DatabaseLink.isAt(database) && isEmpty(places, database))) {
            Volumes.createDirectoryDurably(places.volume(), database.getParent());
            places.update(database, DATABASE);
        }
    }

    static Path database(MemberPlaces places) {
        return places.member().resolve("snap").resolve("db");
    }
}
