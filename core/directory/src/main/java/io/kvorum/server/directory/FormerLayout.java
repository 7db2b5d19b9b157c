package io.kvorum.server.directory;

import io.kvorum.spi.ComponentException;
import io.kvorum.spi.DataLossException;
import io.kvorum.spi.volume.Volumes;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Migrates a data directory from before format 3, which had all entries at the top level, by moving them into {@code member}. Each step is
 * crash-safe, and the next start resumes an interrupted migration.
 *
 * <p>Since format 3, the top-level {@code kvorum.identity} is only a notice. It makes earlier releases refuse the directory, and tells
 * later ones which entries are still at the top level: an entry that cannot be moved stays there permanently.
 */
final class FormerLayout {
    /** In the order in which they are moved. */
    private static final List<String> ENTRIES = List.of("storage", "wal", "consensus", "snapshot", "warm-up");

    /** These hold no required data, so they are often empty. Any other entry may be empty because its disk is not mounted. */
    private static final List<String> DISPENSABLE = List.of("snapshot", "warm-up");

    private static final String NOTICE_START = "format=" + NodeIdentity.FORMAT + "\n";
    private static final String ABOUT = "about=";
    private static final String AT_TOP = "at-top=";
    private static final String MOVING = "moving=yes";

    /** One atomic, durable change. */
    @FunctionalInterface
    interface Step {
        void run() throws IOException;
    }

    private final Path top;
    private final Path notice;
    private final Path lock;
    private final Predicate<String> mayMove;
    private final MemberPlaces places;
    private final TreeSet<String> atTop = new TreeSet<>();
    private DirectoryLock held = DirectoryLock.NONE;

    /** @param mayMove false for an entry whose current path is named by a setting */
    FormerLayout(Path top, MemberPlaces places, Predicate<String> mayMove) {
        this.top = top;
        this.notice = top.resolve(MemberPlaces.IDENTITY);
        this.lock = top.resolve(MemberPlaces.LOCK);
        this.places = places;
        this.mayMove = mayMove;
    }

    /**
     * The identity at the top level; empty unless a member of an earlier release has its data there. If the identity in {@code member}
     * exists, it takes precedence, and a damaged top-level file is treated as a damaged notice.
     *
     * @param damaged whether to accept a damaged file in any case
     */
    Optional<NodeIdentity> identity(boolean damaged) throws IOException {
        Optional<String> text = places.textOf(notice).filter(content -> !isNotice(content));
        try {
            return text.map(content -> NodeIdentity.decode(content, notice.toString(), NodeIdentity.FORMER_FORMATS));
        } catch (ComponentException unreadable) {
            boolean dispensable = damaged || places.exists(places.identity());
            if (dispensable && unreadable.getCause() instanceof DataLossException) {
                return Optional.empty();
            }
            throw unreadable;
        }
    }

    /** Whether this text of the top-level identity file is the notice, and not a member's identity. */
    static boolean isNotice(String text) {
        return text.startsWith(NOTICE_START);
    }

    /** Whether the top level has data but no identity file. */
    boolean hasLostIdentity() throws IOException {
        return !places.exists(notice) && places.exists(lock) && places.holdsFiles(top.resolve("storage"));
    }

    /** Finds the entries that are still at the top level, when no readable identity or notice lists them. */
    void findLost() throws IOException {
        for (String entry : ENTRIES) {
            if (places.holdsFiles(top.resolve(entry)) && !places.holdsFiles(places.of(entry))) {
                atTop.add(entry);
            }
        }
    }

    /** Whether an entry is used at the top level, where earlier releases kept it. */
    boolean isAtTop(String part) {
        return atTop.contains(part);
    }

    /** Runs the remaining steps. Fails if an earlier release is using the directory. */
    void migrate(boolean damaged) throws IOException {
        if (identity(damaged).isPresent()) {
            held = DirectoryLock.take(places.volume(), top, lock, false);
        }
        try {
            // The identity may have changed before the lock was taken.
            for (Step step : steps(identity(damaged))) {
                step.run();
            }
        } finally {
            held.close();
        }
    }

    /**
     * The remaining migration steps, in order; none for a directory that was created in the current format.
     *
     * @param former the top-level identity, unless the notice has already replaced it
     */
    List<Step> steps(Optional<NodeIdentity> former) throws IOException {
        atTop.clear();
        boolean moving = former.isPresent();
        if (moving) {
            ENTRIES.stream().filter(this::exists).forEach(atTop::add);
        } else if (isNoticeDamaged()) {
            findLost();
            return places.exists(places.identity()) ? List.of(this::writeNotice) : List.of();
        } else if (places.exists(notice) && places.exists(places.identity())) {
            // A notice without an identity would describe a member whose data was removed.
            moving = readNotice();
        }
        List<Step> steps = new ArrayList<>();
        former.ifPresent(identity -> {
            steps.add(() -> Volumes.replace(places.volume(), places.identity(), identity.encode()));
            // From here on, earlier releases refuse the directory, and the identity in "member" applies.
            steps.add(() -> writeNotice(MOVING + "\n"));
        });
        if (moving) {
            ENTRIES.stream().filter(atTop::contains).forEach(entry -> steps.add(() -> move(entry)));
            steps.add(() -> {
                held.close();
                places.volume().delete(lock);
                places.volume().syncDirectory(top);
            });
            steps.add(this::writeNotice);
        }
        return steps;
    }

    /** The notice has no checksum, but its last line shows that it is complete. */
    private boolean isNoticeDamaged() throws IOException {
        return places.textOf(notice)
                .filter(text -> !isNotice(text) || !text.contains("\n" + ABOUT) || text.contains("\uFFFD"))
                .isPresent();
    }

    /** Returns whether the migration was interrupted. If it was not, the remaining top-level entries are never moved automatically. */
    private boolean readNotice() throws IOException {
        List<String> lines = places.textOf(notice).orElseThrow().lines().toList();
        for (String line : lines) {
            if (line.startsWith(AT_TOP)) {
                Stream.of(line.substring(AT_TOP.length()).split(","))
                        .filter(ENTRIES::contains)
                        .forEach(atTop::add);
            }
        }
        boolean moving = lines.contains(MOVING);
        for (String entry : moving ? List.<String>of() : List.copyOf(atTop)) {
            if (isMoved(entry)) {
                atTop.remove(entry);
            }
        }
        return moving;
    }

    /** Also true for a symbolic link to a disk that is currently missing. */
    private boolean exists(String entry) {
        return places.exists(top.resolve(entry)) || Files.isSymbolicLink(top.resolve(entry));
    }

    /** Whether an interrupted migration or an operator has already moved the entry. */
    private boolean isMoved(String entry) throws IOException {
        return !places.holdsFiles(top.resolve(entry)) && places.holdsFiles(places.of(entry));
    }

    /** Also written in a new directory, which earlier releases would otherwise mistake for etcd's. */
    void writeNotice() throws IOException {
        writeNotice("");
    }

    private void writeNotice(String progress) throws IOException {
        String text = NOTICE_START + AT_TOP + String.join(",", atTop) + "\n" + progress + ABOUT
                + "The data of this member of Kvorum are in the directory member."
                + " This file keeps releases out that do not look there.\n";
        places.update(notice, text);
    }

    private void move(String entry) throws IOException {
        Path old = top.resolve(entry);
        Path place = places.of(entry);
        if (!exists(entry) || isMoved(entry)) {
            atTop.remove(entry);
            return;
        }
        if (places.holdsFiles(place)) {
            throw new ComponentException("both " + old + " and " + place
                    + " contain data of this member; move the obsolete one elsewhere and restart");
        }
        if (!mayMove.test(entry) || isRelativeLink(old) || !DISPENSABLE.contains(entry) && !places.holdsFiles(old)) {
            return;
        }
        Volumes.createDirectoryDurably(places.volume(), place.getParent());
        try {
            places.volume().rename(old, place);
        } catch (FileSystemException mountPoint) {
            return; // Another disk is mounted there.
        }
        places.volume().syncDirectory(place.getParent());
        places.volume().syncDirectory(top);
        atTop.remove(entry);
    }

    /** A relative link cannot be moved, because its target would change. */
    private static boolean isRelativeLink(Path path) throws IOException {
        return Files.isSymbolicLink(path) && !Files.readSymbolicLink(path).isAbsolute();
    }
}
