package io.kvorum.ratis;

import io.kvorum.spi.ComponentException;
import io.kvorum.spi.consensus.AppliedState;
import io.kvorum.spi.volume.Volume;
import io.kvorum.spi.volume.VolumeFile;
import io.kvorum.spi.volume.Volumes;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.server.RaftServerConfigKeys.Log.CorruptionPolicy;
import org.apache.ratis.server.raftlog.segmented.LogSegment;
import org.apache.ratis.server.raftlog.segmented.LogSegmentPath;
import org.apache.ratis.util.SizeInBytes;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The files of one member: Ratis' own, in a directory named after the cluster, and two next to that directory. {@code founders} holds the
 * initial configuration, which Ratis writes only with its first entry. {@code snapshot} holds the last snapshot's index and configuration.
 */
final class LogDirectory {
    /** The advice at the end of each error message about an unusable log. */
    static final String REMEDY =
            "Restore the whole data directory, or remove this member from the cluster and add a new one";

    private static final Logger LOG = LoggerFactory.getLogger(LogDirectory.class);
    private static final String OPEN = "log_inprogress_";
    private static final String CLOSED = "log_";

    private final Volume volume;
    private final Path root;
    private final Path group;
    private final Path current;

    LogDirectory(Volume volume, Path root, UUID group) {
        this.volume = volume;
        this.root = root;
        this.group = root.resolve(group.toString());
        this.current = this.group.resolve("current");
    }

    Path root() {
        return root;
    }

    Path group() {
        return group;
    }

    /** The directory with the segments, the term and the vote. */
    Path current() {
        return current;
    }

    /** The segment that Ratis appends to. */
    Optional<Path> openSegment() {
        return segments().stream()
                .reduce((older, newer) -> newer)
                .filter(segment -> segment.getFileName().toString().startsWith(OPEN));
    }

    /**
     * Drops a torn write from the end of the log, and syncs the rest: Ratis treats every entry that it finds as durable.
     *
     * @param required the Ratis index of the last entry that is known to have been synced
     * @throws ComponentException if the segment is damaged; it is left unchanged
     */
    void recoverOpenSegment(long required) {
        Optional<Path> open = openSegment();
        if (open.isEmpty()) {
            return;
        }
        Path segment = open.get();
        try (VolumeFile file = volume.open(segment, Volume.Mode.WRITE)) {
            Optional<OpenSegment.Defect> found = new OpenSegment(Files.readAllBytes(segment), start(segment)).defect();
            if (found.isPresent()) {
                OpenSegment.Defect defect = found.get();
                long entry = Indexes.fromRatis(defect.index());
                if (!defect.torn() || defect.index() <= required) {
                    throw new ComponentException("the Ratis log segment " + segment + " is damaged at offset "
                            + defect.offset() + " (entry " + entry + "). " + REMEDY);
                }
                LOG.warn(
                        "dropping a torn write from {}, starting at offset {} (entry {})",
                        segment,
                        defect.offset(),
                        entry);
                file.truncate(defect.offset());
            }
            file.sync();
        } catch (IOException failure) {
            throw new ComponentException("cannot recover the Ratis log segment " + segment + ": " + failure, failure);
        }
    }

    /** Whether Ratis has ever been started in this directory. */
    boolean exists() {
        return Volume.local().exists(current.resolve("raft-meta"));
    }

    /** The Ratis indexes of the first and the last entry in the log; empty if there is none. */
    Optional<Range> entries() {
        List<Path> segments = segments();
        if (segments.isEmpty()) {
            return Optional.empty();
        }
        long first = start(segments.get(0));
        long last = first - 1;
        for (Path segment : segments) {
            String name = segment.getFileName().toString();
            last = name.startsWith(OPEN)
                    ? Math.max(last, lastOf(segment))
                    : Long.parseLong(name.substring(name.lastIndexOf('-') + 1));
        }
        return last < first ? Optional.empty() : Optional.of(new Range(first, last));
    }

    /** An inclusive range of Ratis indexes. */
    record Range(long first, long last) {}

    private static long start(Path segment) {
        String name = segment.getFileName().toString();
        return Long.parseLong(
                name.startsWith(OPEN)
                        ? name.substring(OPEN.length())
                        : name.substring(CLOSED.length(), name.lastIndexOf('-')));
    }

    private static long lastOf(Path segment) {
        AtomicLong last = new AtomicLong(-1);
        read(segment, entry -> last.set(entry.getIndex()));
        return last.get();
    }

    /** The newest configuration that was ever written here, committed or not. */
    Optional<LogEntryProto> lastConfiguration() {
        Deque<LogEntryProto> found = new ArrayDeque<>();
        founders().ifPresent(found::add);
        read(current.resolve("raft-meta.conf")).map(this::parse).ifPresent(found::add);
        for (Path segment : segments()) {
            read(segment, entry -> {
                if (entry.hasConfigurationEntry()) {
                    found.add(entry);
                }
            });
        }
        return Optional.ofNullable(found.peekLast());
    }

    // Ratis accepts null if no metrics are collected
    @SuppressWarnings("NullAway")
    private static void read(Path segment, Consumer<LogEntryProto> entries) {
        try {
            LogSegment.readSegmentFile(
                    segment.toFile(),
                    LogSegmentPath.matchLogSegment(segment).getStartEnd(),
                    SizeInBytes.valueOf(RatisSettings.ENTRY_BYTES_MAX),
                    CorruptionPolicy.EXCEPTION,
                    null,
                    entries);
        } catch (IOException damaged) {
            throw new ComponentException(
                    "cannot read the Ratis log segment " + segment + ": " + damaged.getMessage() + ". " + REMEDY,
                    damaged);
        }
    }

    private List<Path> segments() {
        if (!Volume.local().isDirectory(current)) {
            return List.of();
        }
        try (Stream<Path> files = Files.list(current)) {
            return files.filter(file -> file.getFileName().toString().matches("log_(inprogress_\\d+|\\d+-\\d+)"))
                    .sorted(Comparator.comparing(LogDirectory::start))
                    .toList();
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    /**
     * Reconciles the log with the recorded snapshot, which is now installed. A log that agrees with the snapshot is kept, as its later
     * entries may have been acknowledged; any other is discarded (Raft paper, section 7). May be repeated after a crash.
     */
    void continueAfter(AppliedState snapshot) {
        if (!agreesWith(Indexes.toRatis(snapshot.index()), snapshot.term())) {
            read(root.resolve("snapshot"))
                    .filter(note -> note.length > Long.BYTES)
                    .ifPresent(note -> writeConfiguration(parse(Arrays.copyOfRange(note, Long.BYTES, note.length))));
            deleteEntries();
        }
    }

    /** Whether the log contains this entry, or starts after it. */
    private boolean agreesWith(long index, long term) {
        List<Path> segments = segments();
        Optional<Path> holding =
                segments.stream().filter(segment -> start(segment) <= index).reduce((older, newer) -> newer);
        if (holding.isEmpty()) {
            return !segments.isEmpty();
        }
        AtomicBoolean found = new AtomicBoolean();
        read(holding.get(), entry -> found.compareAndSet(false, entry.getIndex() == index && entry.getTerm() == term));
        return found.get();
    }

    /** Deletes the newest segment first, so that the segments left by a crash do not look like a log that starts after the snapshot. */
    private void deleteEntries() {
        List<Path> segments = segments();
        try {
            for (int i = segments.size() - 1; i >= 0; i--) {
                volume.delete(segments.get(i));
                volume.syncDirectory(current);
            }
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    /** Writes the configuration that Ratis loads at its next start. */
    void writeConfiguration(LogEntryProto configuration) {
        write(current.resolve("raft-meta.conf"), configuration.toByteArray());
    }

    void writeFounders(LogEntryProto configuration) {
        write(root.resolve("founders"), configuration.toByteArray());
    }

    Optional<LogEntryProto> founders() {
        return read(root.resolve("founders")).map(this::parse);
    }

    private LogEntryProto parse(byte[] configuration) {
        try {
            return LogEntryProto.parseFrom(configuration);
        } catch (IOException damaged) {
            throw new ComponentException("a Ratis configuration file in " + root + " is damaged. " + REMEDY, damaged);
        }
    }

    /** Records that the state is about to be replaced by a snapshot, so that the log may end before it. */
    void noteSnapshot(long index, Optional<LogEntryProto> configuration) {
        byte[] encoded = configuration.map(LogEntryProto::toByteArray).orElse(new byte[0]);
        write(
                root.resolve("snapshot"),
                ByteBuffer.allocate(Long.BYTES + encoded.length)
                        .putLong(index)
                        .put(encoded)
                        .array());
    }

    /** The index of the last {@link #noteSnapshot}; 0 if there was none. */
    long notedSnapshot() {
        return read(root.resolve("snapshot"))
                .filter(bytes -> bytes.length >= Long.BYTES)
                .map(bytes -> ByteBuffer.wrap(bytes).getLong())
                .orElse(0L);
    }

    private static Optional<byte[]> read(Path file) {
        try {
            return Volume.local().exists(file) ? Optional.of(Files.readAllBytes(file)) : Optional.empty();
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    /** Replaces the file atomically and durably. */
    private void write(Path file, byte[] content) {
        try {
            Volumes.replace(volume, file, content);
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }
}
