package io.kvorum.server.directory;

import io.kvorum.spi.volume.Volume;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;

/** Finds the files that keep a directory from counting as empty when a tool creates a member in it. */
public final class Occupancy {
    private Occupancy() {}

    /** The first entry of a data directory that is neither the volume's own, nor what a deleted member leaves beside {@code member}. */
    public static Optional<Path> ofDataDirectory(Path directory) throws IOException {
        MemberPlaces places = MemberPlaces.in(directory);
        for (Path entry : places.entriesOf(directory)) {
            if (!isLeftover(entry, places)) {
                return Optional.of(entry);
            }
        }
        return Optional.empty();
    }

    /** The first entry of a log's directory that is not the volume's own. */
    public static Optional<Path> ofLogDirectory(Path directory) throws IOException {
        return MemberPlaces.in(directory).entriesOf(directory).stream().findFirst();
    }

    private static boolean isLeftover(Path entry, MemberPlaces places) throws IOException {
        String name = entry.getFileName().toString();
        if (!Volume.local().isDirectory(entry)) {
            return name.equals(MemberPlaces.IDENTITY)
                    && places.textOf(entry).filter(FormerLayout::isNotice).isPresent();
        }
        return name.equals(DataDirectory.CERTIFICATES)
                || Quarantine.isTarget(name)
                || (entry.equals(places.member()) && !places.holdsFiles(entry));
    }
}
