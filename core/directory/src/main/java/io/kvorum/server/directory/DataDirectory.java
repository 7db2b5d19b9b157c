package io.kvorum.server.directory;

import io.kvorum.server.directory.FormerLayout.Step;
import io.kvorum.server.directory.NodeIdentity.Stage;
import io.kvorum.spi.ComponentException;
import io.kvorum.spi.DataLossException;
import io.kvorum.spi.consensus.Bootstrap;
import io.kvorum.spi.volume.Volume;
import io.kvorum.spi.volume.VolumeDecorator;
import io.kvorum.spi.volume.VolumeFullException;
import io.kvorum.spi.volume.Volumes;
import io.kvorum.state.mvcc.CheckpointFile;
import io.kvorum.state.mvcc.CheckpointFiles;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * An open data directory: it exists, it is ours, and nobody else uses it until {@link #close}. One thread; the identity may
 * be read and written by any.
 *
 * <p>What the member has lies in its directory {@code member}: {@code kvorum.identity} (format, ids and the parts that wrote the data),
 * {@code kvorum.lock}, and one directory per part. What lies beside that is others'. All directories have mode 0700, all files 0600.
 */
public final class DataDirectory implements AutoCloseable {
    /** Where a member keeps certificates that it made for itself (C26), which is before it opens the rest. */
    public static final String CERTIFICATES = "fixtures";

    private static final Logger LOG = LoggerFactory.getLogger(DataDirectory.class);
    private static final String REPLACED = "a directory was replaced, unmounted or deleted while it was in use: ";
    private static final long CHECKPOINT_RESERVE_BYTES = 512L << 20;

    private final Path directory;
    private final MemberPlaces places;
    private final Optional<Path> walDirectory;
    private final Volume volume;
    private final InstantSource clock;

    /** The identities that {@code member} and {@code --wal-dir} had when they were opened. */
    private final Map<Path, String> keys = new LinkedHashMap<>();

    private final FormerLayout former;
    private final HeldLocks locks = new HeldLocks(System::nanoTime);
    private DirectoryLock lock = DirectoryLock.NONE;
    private Optional<NodeIdentity> identity = Optional.empty();

    private DataDirectory(Volume volume, InstantSource clock, Path directory, Optional<Path> walDirectory) {
        this.volume = volume;
        this.clock = clock;
        this.directory = directory;
        this.places = MemberPlaces.in(volume, directory);
        this.walDirectory = walDirectory;
        this.former = new FormerLayout(directory, places, part -> !part.equals("wal") || walDirectory.isEmpty());
    }

    /**
     * Makes the directory if it is missing, locks it, and moves what an earlier release has there to where it belongs. Blocks.
     *
     * @param clock names the directories of data that is set aside
     * @param walDirectory where the log is to be, if not inside
     * @param damaged whether to accept a missing or damaged identity file, because the member may be replaced
     * @throws ComponentException if it cannot be used: no access (C67), in use, another program's, or damaged
     */
    public static DataDirectory open(
            Volume volume, InstantSource clock, Path directory, Optional<Path> walDirectory, boolean damaged) {
        DataDirectory opened = new DataDirectory(volume, clock, directory, walDirectory);
        try {
            opened.access(() -> opened.recover(damaged));
            return opened;
        } catch (RuntimeException failure) {
            opened.close();
            throw failure;
        }
    }

    private void recover(boolean damaged) throws IOException {
        Volumes.createDirectoryDurably(volume, directory);
        boolean needsNoIdentity = damaged || volume.exists(places.moving());
        if (former.identity(damaged).isEmpty() && !needsNoIdentity && !volume.exists(places.identity())) {
            refuseOthersData();
        }
        Volumes.createDirectoryDurably(volume, places.member());
        // Before the lock, so that a volume that is mounted in between is noticed.
        keys.put(places.member(), volume.identity(places.member()));
        lock = DirectoryLock.take(locks.guard(volume), directory, places.lock(), false);
        // A killed process may have renamed a file without syncing the name, and this one is about to rely on it.
        volume.syncDirectory(places.member());
        walDirectory.ifPresent(this::prepareWalDirectory);
        former.migrate(needsNoIdentity);
        readIdentity(needsNoIdentity);
        if (volume.exists(places.moving())) {
            quarantine().finish();
            identity = Optional.empty();
        }
        leaveTraces();
    }

    private void prepareWalDirectory(Path directory) {
        try {
            Volumes.createDirectoryDurably(volume, directory);
            keys.put(directory, volume.identity(directory));
            if (!Files.isWritable(directory)) {
                throw new IOException(directory + " is read-only");
            }
        } catch (IOException failure) {
            throw new ComponentException("cannot write to WAL directory: " + failure, failure);
        }
    }

    /** Files that are nobody's data are no obstacle: a log, certificates, what the programs around etcd keep there. */
    private void refuseOthersData() throws IOException {
        if (EtcdTraces.areIn(places)) {
            throw new ComponentException(directory
                    + " is a data directory of etcd, which Kvorum does not read. Stop etcd and convert it with 'kvorumutl migrate "
                    + directory + " --output=NEW_DIR', or save a snapshot"
                    + " (etcdctl snapshot save) and restore it into a new directory (kvorum restore FILE)");
        }
        if (former.hasLostIdentity() || places.holdsFiles(places.of("storage"))) {
            throw new ComponentException(
                    directory + " contains member data, but its file " + MemberPlaces.IDENTITY
                            + " is missing. Restore that file, choose another directory with --data-dir, or recover the data with"
                            + " 'kvorumutl salvage " + directory + " --output=NEW_DIR'",
                    new DataLossException("the identity file is missing"));
        }
    }

    private void readIdentity(boolean damaged) throws IOException {
        try {
            identity = places.textOf(places.identity())
                    .map(text -> NodeIdentity.decode(text, places.identity().toString()));
        } catch (ComponentException unreadable) {
            if (!damaged) {
                throw unreadable;
            }
        }
    }

    private void leaveTraces() throws IOException {
        if (identity.filter(NodeIdentity::started).isPresent()) {
            unlessFull(() -> EtcdTraces.leaveIn(places));
        }
    }

    /** For files that a member can run without. It must start on a full disk, so that clients can free space. */
    private static void unlessFull(Step write) throws IOException {
        try {
            write.run();
        } catch (VolumeFullException full) {
            LOG.warn("postponing a write until the next start: {}", full.getMessage());
        }
    }

    private void access(Step step) {
        try {
            step.run();
        } catch (IOException failure) {
            throw inaccessible(directory, failure);
        } catch (UncheckedIOException failure) {
            throw inaccessible(directory, failure.getCause());
        }
    }

    /** Whose data these are; empty in a new directory. */
    public synchronized Optional<NodeIdentity> identity() {
        return identity;
    }

    /** Keeps an identity durably; returns when it would survive a power loss. */
    public synchronized void write(NodeIdentity newIdentity) {
        write(() -> replaceIdentity(newIdentity));
    }

    private void replaceIdentity(NodeIdentity newIdentity) throws IOException {
        if (identity.isEmpty()) {
            former.writeNotice();
        }
        Volumes.replace(volume, places.identity(), newIdentity.encode());
        identity = Optional.of(newIdentity);
        leaveTraces();
    }

    private void write(Step step) {
        requireInPlace();
        try {
            step.run();
        } catch (IOException failure) {
            throw new ComponentException("cannot write to data directory " + directory + ": " + failure, failure);
        }
    }

    /** Keeps durably that the first start has come this far, unless it had before. There is an identity. */
    public synchronized void reach(Stage stage) {
        NodeIdentity present = identity.orElseThrow();
        if (present.stage().compareTo(stage) < 0) {
            write(present.at(stage));
        }
    }

    /** Records the eras in the identity file, if there is one. They are a copy of the storage's, so a full disk postpones that. */
    public synchronized void noteEras(String text) {
        identity.filter(present -> !present.eras().equals(text))
                .ifPresent(present -> write(() -> unlessFull(() -> replaceIdentity(present.withEras(text)))));
    }

    /** A founder's log holds the membership by now, so its next start is a restart (C62). A joining member may have to ask again. */
    public void beforeFirstPromise(Bootstrap bootstrap) {
        reach(bootstrap instanceof Bootstrap.Join ? Stage.PROMISED : Stage.STARTED);
    }

    /** Keeps durably that a snapshot is restored here: until {@link #endRestoration} no member may start with what is there. */
    public void beginRestoration() {
        mark(places.restoring(), "");
    }

    /** The member has everything. A crash before this does no harm, as a member that has started counts as restored. */
    public void endRestoration() {
        delete(places.restoring());
    }

    /** @throws ComponentException if a restoration failed or was cut short here, and the data are not whole */
    public void requireRestored() {
        if (places.exists(places.restoring())) {
            throw new ComponentException("a snapshot restore was interrupted in " + directory
                    + ", so the data is incomplete. Delete " + places.member() + " and run kvorum restore again");
        }
    }

    /** Deletes the file, so that the next start finds no identity. This process keeps using it. */
    public void deleteIdentityFile() {
        requireInPlace();
        delete(places.identity());
    }

    /** Durably records why the data must not be used again. */
    public void markLost(String reason) {
        mark(places.lost(), reason);
    }

    /** Writes a mark durably. On a full disk, its text is empty instead. */
    public void mark(Mark mark, String text) {
        mark(places.of(mark), text);
    }

    public Optional<String> textOf(Mark mark) {
        return textOf(places.of(mark));
    }

    public void clear(Mark mark) {
        delete(places.of(mark));
    }

    public Path fileOf(Mark mark) {
        return places.of(mark);
    }

    private void mark(Path file, String reason) {
        access(() -> {
            try {
                places.update(file, reason);
            } catch (VolumeFullException full) {
                // An empty file needs no data block.
                places.update(file, "");
            }
        });
    }

    private Optional<String> reasonIn(Path mark) {
        return textOf(mark).map(text -> text.isEmpty() ? "the disk was too full to record the reason" : text);
    }

    /** The reason given to {@link #markLost}. */
    public Optional<String> lostMark() {
        return reasonIn(places.lost());
    }

    private Optional<String> textOf(Path file) {
        try {
            return places.textOf(file);
        } catch (IOException failure) {
            throw inaccessible(directory, failure);
        }
    }

    /** Durably records why no member may start here. */
    public void markConflict(String reason) {
        mark(places.conflict(), reason);
    }

    /** @throws ComponentException after {@link #markConflict}, until an operator deletes the mark */
    public void requireNoConflict() {
        Optional<String> reason = reasonIn(places.conflict());
        if (reason.isPresent()) {
            throw new ComponentException(places.conflict() + " exists: " + reason.get());
        }
    }

    /** Identifies the directory that was opened, whatever it holds. */
    public String key() {
        return keys.get(places.member());
    }

    /** Refuses to open or change files once this directory {@link #isReplaced}. */
    public Volume volume() {
        return new VolumeDecorator(locks.guard(volume)) {
            @Override
            protected Volume checked() throws IOException {
                if (isReplaced()) {
                    throw new IOException(lostLock().orElse(REPLACED + keys.keySet()));
                }
                return volume;
            }
        };
    }

    /** Whether the directory that was opened, or that of its log, is no longer at its path, or has a {@link #lostLock}. Any thread. */
    public boolean isReplaced() {
        return isMoved() || locks.loss().isPresent();
    }

    /** Why the directory, although still at its path, now belongs to another process. Any thread. */
    public Optional<String> lostLock() {
        return locks.loss().filter(reason -> !isMoved());
    }

    /** Whether a lock was lost, as of a millisecond ago. Cheap enough for every write. Any thread. */
    public boolean locksForbidWrites() {
        return locks.forbidWrites();
    }

    private boolean isMoved() {
        try {
            for (Map.Entry<Path, String> known : keys.entrySet()) {
                if (!volume.identity(known.getKey()).equals(known.getValue())) {
                    return true;
                }
            }
            return false;
        } catch (IOException unknown) {
            return false; // The log or the storage reports a failing disk.
        }
    }

    /** @throws ComponentException if the directory {@link #isReplaced} */
    public void requireInPlace() {
        if (isReplaced()) {
            throw new ComponentException(lostLock().orElse(REPLACED + keys.keySet()));
        }
    }

    /** Changes with the volume, the identity, the mark of lost data, and the set of files in the log and the storage. */
    public String fingerprint() {
        try {
            StringBuilder text = new StringBuilder(keys.toString())
                    .append(textOf(places.identity()))
                    .append(lostMark());
            for (String part : List.of("wal", "storage")) {
                for (Path entry : quarantine().dataIn(placeOf(part))) {
                    text.append(entry).append(volume.identity(entry));
                }
            }
            return text.toString();
        } catch (IOException failure) {
            throw inaccessible(directory, failure);
        }
    }

    /** The size of all data that {@link #moveDataAside} has moved and the operator has not deleted. Any thread. */
    public long setAsideBytes() {
        return quarantine().bytes();
    }

    public void clearLostMark() {
        delete(places.lost());
    }

    private void delete(Path file) {
        access(() -> {
            if (volume.delete(file)) {
                volume.syncDirectory(places.member());
            }
        });
    }

    /** Whether the log or the storage has files. */
    public boolean holdsData() {
        try {
            return !quarantine().dataIn(placeOf("wal")).isEmpty() || !isEmpty("storage");
        } catch (IOException failure) {
            throw inaccessible(directory, failure);
        }
    }

    /**
     * Checks that replacing the member can solve its problem.
     *
     * @throws ComponentException if {@code --wal-dir} seems to be wrong, or the disk cannot hold a second copy of the data
     */
    public void requireReplaceable() {
        requireNoLogElsewhere();
        try {
            if (places.holdsFiles(places.of("wal")) && !isWal(places.of("wal"))) {
                throw new ComponentException(
                        "cannot start with --wal-dir=" + placeOf("wal") + ", and " + places.of("wal")
                                + " contains a log too; remove the flag, or delete the log that is obsolete");
            }
            quarantine().requireSpaceForCopy(placeOf("storage"));
        } catch (IOException failure) {
            throw inaccessible(directory, failure);
        }
    }

    /** Records {@code --wal-dir}, so that a later start can tell a wrong setting from a lost log. */
    public void noteWalDirectory() {
        walDirectory.ifPresentOrElse(
                path -> access(() -> unlessFull(() -> places.update(
                        places.walLocation(), path.toAbsolutePath().toString()))),
                () -> delete(places.walLocation()));
    }

    /** @throws ComponentException if the member last served with another {@code --wal-dir}, which still has files or cannot be read */
    public void requireNoLogElsewhere() {
        Path last;
        try {
            last = Path.of(textOf(places.walLocation()).orElse(""));
        } catch (InvalidPathException damagedRecord) {
            return;
        }
        String otherwise = ", or delete " + places.walLocation() + " if that log is obsolete";
        try {
            if (last.isAbsolute() && volume.isDirectory(last) && places.holdsFiles(last) && !isWal(last)) {
                throw new ComponentException("this member's write-ahead log is in " + last + ", not in "
                        + placeOf("wal") + "; start with --wal-dir=" + last + otherwise);
            }
        } catch (UncheckedIOException failure) {
            throw new ComponentException(
                    failure.getMessage() + "; this member's write-ahead log was there, so restore access" + otherwise,
                    failure);
        } catch (IOException failure) {
            throw inaccessible(last, failure);
        }
    }

    private boolean isWal(Path path) throws IOException {
        return volume.identity(path).equals(volume.identity(of("wal")));
    }

    /** Leaves the directory without an identity and without data. Nothing is deleted; returns where the data is now. */
    public synchronized Path moveDataAside() {
        try {
            Path target = quarantine().move();
            identity = Optional.empty();
            return target;
        } catch (IOException failure) {
            throw inaccessible(directory, failure);
        }
    }

    private Quarantine quarantine() {
        List<Path> elsewhere = Stream.of("wal", "storage")
                .filter(part -> !placeOf(part).equals(places.of(part)))
                .map(this::placeOf)
                .toList();
        return new Quarantine(directory, places, elsewhere, clock);
    }

    /** Keeps which release has read everything here and serves; for the one that cannot, some day. */
    public void noteRelease(String release) {
        access(() -> unlessFull(() -> places.update(places.release(), release + "\n")));
    }

    /** The release that served in a directory last; empty if it has not said so. */
    public static Optional<String> lastRelease(Path directory) {
        try {
            return Optional.of(
                    Files.readString(MemberPlaces.in(directory).release()).strip());
        } catch (IOException unknown) {
            return Optional.empty();
        }
    }

    private static ComponentException inaccessible(Path directory, IOException failure) {
        String reason = failure.toString();
        if (failure instanceof FileAlreadyExistsException) {
            reason = "a file with this name exists";
        } else if (failure instanceof AccessDeniedException) {
            reason = "permission denied";
        } else if (failure instanceof FileSystemException refused) {
            reason = refused.getReason() == null ? "it cannot be created" : refused.getReason();
        }
        if (failure instanceof FileSystemException refused
                && String.valueOf(refused.getFile()).startsWith(directory.resolve("member") + File.separator)) {
            reason += " (" + refused.getFile() + ")";
        }
        if (failure instanceof AccessDeniedException denied) {
            reason += AccessAdvice.of(directory, denied);
        }
        return new ComponentException("cannot access data directory " + directory + ": " + reason, failure);
    }

    /** Where the checkpoints of the key index are. */
    public CheckpointFiles checkpoint() {
        return new CheckpointFiles(
                new IndexFile(places.index(), CHECKPOINT_RESERVE_BYTES, volume()),
                new IndexFile(places.indexChanges(), CHECKPOINT_RESERVE_BYTES, volume()));
    }

    /** Where the leader's checkpoints are kept while its snapshot is loaded. */
    public CheckpointFiles receivedCheckpoint() {
        return new CheckpointFiles(received(places.index()), received(places.indexChanges()));
    }

    private IndexFile received(Path own) {
        return new IndexFile(own.resolveSibling(own.getFileName() + ".received"), CHECKPOINT_RESERVE_BYTES, volume());
    }

    /** Where the positions that exporters have acknowledged are saved. */
    public CheckpointFile exportPositions() {
        return new IndexFile(places.exportPositions(), 0, volume());
    }

    /** The directory itself. */
    public Path root() {
        return directory;
    }

    /** The directory of one part, made if missing. */
    public Path of(String part) {
        Path path = placeOf(part);
        try {
            Volumes.createDirectoryDurably(volume, path);
            return path;
        } catch (IOException failure) {
            throw inaccessible(path, failure);
        }
    }

    private Path placeOf(String part) {
        if (part.equals("wal") && walDirectory.isPresent()) {
            return walDirectory.get();
        }
        return former.isAtTop(part) ? directory.resolve(part) : places.of(part);
    }

    /** Whether one part has no files. */
    public boolean isEmpty(String part) {
        Path path = placeOf(part);
        try {
            return !places.holdsFiles(path);
        } catch (IOException failure) {
            throw inaccessible(path, failure);
        }
    }

    /** What was odd about it; for the log. */
    public List<String> warnings() {
        try {
            String mode = FileMode.of(directory);
            return mode.isEmpty() || mode.equals("rwx------")
                    ? List.of()
                    : List.of("data directory " + directory + " has mode " + mode
                            + "; set it to rwx------ (0700) to deny other users access");
        } catch (IOException failure) {
            throw inaccessible(directory, failure);
        }
    }

    /** Lets others in; may be repeated. */
    @Override
    public void close() {
        lock.close();
    }
}
