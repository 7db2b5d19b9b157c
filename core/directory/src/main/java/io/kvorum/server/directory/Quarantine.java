package io.kvorum.server.directory;

import io.kvorum.spi.ComponentException;
import io.kvorum.spi.volume.Volumes;
import java.io.IOException;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Moves a member's data to {@code damaged-<time>} in the data directory, by renaming only. Data on another file system is moved to a
 * {@code .damaged-<time>} subdirectory of its own directory; plug-ins ignore names with a leading dot. A marker file makes the next start
 * finish a move that a crash has interrupted.
 *
 * @param elsewhere the directories of the log and the storage that are not below {@code member}
 */
record Quarantine(Path root, MemberPlaces places, List<Path> elsewhere, InstantSource clock) {
    private static final String PREFIX = "damaged-";
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("uuuuMMdd'T'HHmmss.SSS'Z'", Locale.ROOT).withZone(ZoneOffset.UTC);

    /** Not moved: the warm-up may still be running, and the certificates are in use. */
    private static final Set<String> NOT_DATA =
            Set.of(MemberPlaces.LOCK, MemberPlaces.MOVING, "warm-up", DataDirectory.CERTIFICATES);

    /** Returns the new directory. */
    Path move() throws IOException {
        for (Path directory : elsewhere) {
            requireUnlocked(directory.resolve("LOCK"));
        }
        beginMove();
        return finish();
    }

    private String beginMove() throws IOException {
        String name = PREFIX + TIME.format(clock.instant());
        places.update(places.moving(), name);
        return name;
    }

    /** The lock on the data directory does not cover a {@code --wal-dir} that another member uses by mistake. */
    private void requireUnlocked(Path lock) throws IOException {
        try {
            DirectoryLock.take(places.volume(), root, lock, true).close();
        } catch (DirectoryInUseException | OverlappingFileLockException used) {
            throw new ComponentException(
                    lock.getParent() + " is in use by another member; choose another directory with --wal-dir");
        }
    }

    /** Requires the marker file. */
    Path finish() throws IOException {
        String recorded = places.textOf(places.moving()).orElseThrow();
        // If the marker is damaged, the rest of the data goes to a second directory.
        String name = isTarget(recorded) ? recorded : beginMove();
        Path target = root.resolve(name);
        Path member = target.resolve("member");
        Volumes.createDirectoryDurably(places.volume(), member);
        // Moved before the identity file, which the next start needs to find all of these directories.
        for (Path directory : elsewhere) {
            hide(dataIn(directory), directory, name);
        }
        for (Path entry : dataIn(places.member())) {
            if (Files.isSymbolicLink(entry) || !tryRename(entry, member)) {
                boolean directory = places.volume().isDirectory(entry);
                hide(directory ? dataIn(entry) : List.of(entry), directory ? entry : places.member(), name);
            }
        }
        places.volume().syncDirectory(member);
        places.volume().syncDirectory(places.member());
        places.volume().delete(places.moving());
        places.volume().syncDirectory(places.member());
        return target;
    }

    /** Whether a directory of this name has data that was moved aside. */
    static boolean isTarget(String name) {
        return name.matches(PREFIX + "[0-9TZ.]+");
    }

    private boolean tryRename(Path entry, Path directory) throws IOException {
        try {
            rename(entry, directory);
            return true;
        } catch (FileSystemException mountPoint) {
            return false;
        }
    }

    private void hide(List<Path> entries, Path directory, String name) throws IOException {
        if (entries.isEmpty()) {
            return;
        }
        Path target = directory.resolve("." + name);
        Volumes.createDirectoryDurably(places.volume(), target);
        for (Path entry : entries) {
            rename(entry, target);
        }
        places.volume().syncDirectory(target);
        places.volume().syncDirectory(directory);
    }

    private void rename(Path entry, Path directory) throws IOException {
        places.volume().rename(entry, directory.resolve(entry.getFileName()));
    }

    /** {@code --wal-dir} may be the data directory itself, or contain it. */
    List<Path> dataIn(Path directory) throws IOException {
        if (!places.volume().isDirectory(directory)) {
            return List.of();
        }
        Path member = places.member().toAbsolutePath().normalize();
        return places.entriesOf(directory).stream()
                .filter(entry -> isData(entry.getFileName().toString())
                        && !member.startsWith(entry.toAbsolutePath().normalize()))
                .toList();
    }

    private static boolean isData(String name) {
        return !NOT_DATA.contains(name) && !name.startsWith(PREFIX);
    }

    /** The size of everything that was moved aside. */
    long bytes() {
        Stream<Path> mountPoints = Stream.of(places.member(), places.of("wal"), places.of("storage"));
        return Stream.of(Stream.of(root), mountPoints, elsewhere.stream())
                .flatMap(directories -> directories)
                .map(directory -> directory.toAbsolutePath().normalize())
                .distinct()
                .flatMap(this::setAsideIn)
                .mapToLong(places::sizeOf)
                .sum();
    }

    private Stream<Path> setAsideIn(Path directory) {
        try {
            return places.volume().list(directory).stream()
                    .filter(name -> name.startsWith(PREFIX) || name.startsWith("." + PREFIX))
                    .map(directory::resolve);
        } catch (IOException unreadable) {
            return Stream.empty();
        }
    }

    /** @throws ComponentException if the disk cannot hold a new copy of this storage beside the old one */
    void requireSpaceForCopy(Path storage) throws IOException {
        long needed = dataIn(storage).stream().mapToLong(places::sizeOf).sum();
        long free = needed == 0 ? 0 : places.volume().usableBytes(storage);
        if (free < needed) {
            throw new ComponentException("cannot rejoin: the damaged data in " + root
                    + " is kept, and a new copy needs "
                    + needed + " bytes, but only " + free + " are free. Enlarge the disk, delete earlier " + PREFIX
                    + "* directories, or move " + places.member() + " to another disk");
        }
    }
}
