package io.kvorum.server.directory;

import io.kvorum.formats.DiskSpace;
import io.kvorum.spi.ComponentException;
import java.io.File;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Arrays;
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
record Quarantine(Path root, MemberPlaces places, List<Path> elsewhere) {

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
        String name = PREFIX + TIME.format(Instant.now());
        OwnerOnly.replace(places.moving(), name.getBytes(StandardCharsets.UTF_8));
        return name;
    }

    /** The lock on the data directory does not cover a {@code --wal-dir} that another member uses by mistake. */
    private static void requireUnlocked(Path lock) throws IOException {
        if (!Files.isRegularFile(lock)) {
            return;
        }
        try (FileChannel channel = FileChannel.open(lock, StandardOpenOption.WRITE)) {
            if (channel.tryLock() == null) {
                throw inUse(lock);
            }
        } catch (OverlappingFileLockException inThisProcess) {
            throw inUse(lock);
        }
    }

    private static ComponentException inUse(Path lock) {
        return new ComponentException(
                lock.getParent() + " is in use by another member; choose another directory with --wal-dir");
    }

    /** Requires the marker file. */
    Path finish() throws IOException {
        String recorded = MemberPlaces.textOf(places.moving()).orElseThrow();
        // If the marker is damaged, the rest of the data goes to a second directory.
        String name = recorded.matches(PREFIX + "[0-9TZ.]+") ? recorded : beginMove();
        Path target = root.resolve(name);
        Path member = target.resolve("member");
        OwnerOnly.createDirectories(member);
        OwnerOnly.syncDirectory(target);
        OwnerOnly.syncDirectory(root);
        // Moved before the identity file, which the next start needs to find all of these directories.
        for (Path directory : elsewhere) {
            hide(dataIn(directory), directory, name);
        }
        for (Path entry : dataIn(places.member())) {
            if (Files.isSymbolicLink(entry) || !tryRename(entry, member)) {
                boolean directory = Files.isDirectory(entry);
                hide(directory ? dataIn(entry) : List.of(entry), directory ? entry : places.member(), name);
            }
        }
        OwnerOnly.syncDirectory(member);
        OwnerOnly.syncDirectory(places.member());
        Files.delete(places.moving());
        OwnerOnly.syncDirectory(places.member());
        return target;
    }

    private static boolean tryRename(Path entry, Path directory) throws IOException {
        try {
            rename(entry, directory);
            return true;
        } catch (FileSystemException mountPoint) {
            return false;
        }
    }

    private static void hide(List<Path> entries, Path directory, String name) throws IOException {
        if (entries.isEmpty()) {
            return;
        }
        Path target = directory.resolve("." + name);
        OwnerOnly.createDirectories(target);
        for (Path entry : entries) {
            rename(entry, target);
        }
        OwnerOnly.syncDirectory(target);
        OwnerOnly.syncDirectory(directory);
    }

    private static void rename(Path entry, Path directory) throws IOException {
        Files.move(entry, directory.resolve(entry.getFileName()), StandardCopyOption.ATOMIC_MOVE);
    }

    /** {@code --wal-dir} may be the data directory itself, or contain it. */
    List<Path> dataIn(Path directory) throws IOException {
        if (!Files.isDirectory(directory)) {
            return List.of();
        }
        Path member = places.member().toAbsolutePath().normalize();
        try (Stream<Path> entries = Files.list(directory)) {
            return entries.filter(entry -> isData(entry.getFileName().toString())
                            && !member.startsWith(entry.toAbsolutePath().normalize()))
                    .sorted()
                    .toList();
        }
    }

    private static boolean isData(String name) {
        return !NOT_DATA.contains(name) && !name.startsWith(PREFIX) && !MemberPlaces.isOfTheVolume(name);
    }

    /** The size of everything that was moved aside. */
    long bytes() {
        Stream<Path> mountPoints = Stream.of(places.member(), places.of("wal"), places.of("storage"));
        return Stream.of(Stream.of(root), mountPoints, elsewhere.stream())
                .flatMap(directories -> directories)
                .map(directory -> directory.toAbsolutePath().normalize())
                .distinct()
                .flatMap(directory -> entriesOf(directory.toFile()))
                .filter(entry ->
                        entry.getName().startsWith(PREFIX) || entry.getName().startsWith("." + PREFIX))
                .mapToLong(Quarantine::sizeOf)
                .sum();
    }

    /** Unlike {@link Files#walk}, this tolerates files that an operator deletes meanwhile. */
    private static long sizeOf(File file) {
        return Files.isDirectory(file.toPath(), LinkOption.NOFOLLOW_LINKS)
                ? entriesOf(file).mapToLong(Quarantine::sizeOf).sum()
                : file.length();
    }

    private static Stream<File> entriesOf(File directory) {
        return Stream.ofNullable(directory.listFiles()).flatMap(Arrays::stream);
    }

    /** @throws ComponentException if the disk cannot hold a new copy of this storage beside the old one */
    void requireSpaceForCopy(Path storage) throws IOException {
        long needed = dataIn(storage).stream()
                .mapToLong(entry -> sizeOf(entry.toFile()))
                .sum();
        long free = needed == 0 ? 0 : DiskSpace.usableBytes(storage);
        if (free < needed) {
            throw new ComponentException("cannot rejoin: the damaged data in " + root
                    + " is kept, and a new copy needs "
                    + needed + " bytes, but only " + free + " are free. Enlarge the disk, delete earlier " + PREFIX
                    + "* directories, or move " + places.member() + " to another disk");
        }
    }
}
