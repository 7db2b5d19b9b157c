package io.kvorum.wal.chronicle;

import io.kvorum.spi.ComponentException;
import io.kvorum.spi.volume.Volume;
import io.kvorum.spi.volume.VolumeLockedException;
import io.kvorum.spi.volume.Volumes;
import io.kvorum.spi.wal.RecordVisitor;
import io.kvorum.spi.wal.WalContext;
import io.kvorum.spi.wal.WalOpener;
import io.kvorum.spi.wal.WriteAheadLog;
import io.kvorum.wal.chronicle.file.FileSystemKind;
import io.kvorum.wal.chronicle.file.SegmentLayout;
import io.kvorum.wal.chronicle.file.Writing;
import io.kvorum.wal.chronicle.record.RecordEncoder;
import io.kvorum.wal.chronicle.segment.LogSpace;
import io.kvorum.wal.chronicle.segment.RecordReader;
import io.kvorum.wal.chronicle.segment.Segment;
import io.kvorum.wal.chronicle.segment.SegmentList;
import io.kvorum.wal.chronicle.segment.SegmentMaker;
import io.kvorum.wal.chronicle.segment.SegmentSizes;
import io.kvorum.wal.chronicle.segment.SegmentSupply;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Opens the log of one directory: lock, recovery, and in the meantime the first new segment in the background. */
final class SegmentedLogOpener implements WalOpener {
    private final WalContext context;
    private final SegmentSizes sizes;
    private final Volume files;
    private final WritingChoice writing;

    interface WritingChoice {
        Writing choose() throws IOException;
    }

    SegmentedLogOpener(WalContext context, SegmentSizes sizes, Volume files, WritingChoice writing) {
        this.context = context;
        this.sizes = sizes;
        this.files = files;
        this.writing = writing;
    }

    @Override
    public WriteAheadLog open(RecordVisitor replay) {
        Path directory = context.directory();
        try {
            Volumes.createDirectoryDurably(files, directory);
            FileSystemKind.preferInPlace(directory);
            Closeable lock = files.lock(directory.resolve("LOCK"), false);
            try {
                return open(directory, lock, replay);
            } catch (Throwable failure) {
                lock.close();
                throw failure;
            }
        } catch (VolumeLockedException locked) {
            long holder = locked.processId();
            throw new ComponentException(
                    "the log in " + directory + " is in use by "
                            + (holder == 0 ? "another process" : "the process with pid " + holder)
                            + (holder == ProcessHandle.current().pid()
                                    ? ", which is this JVM; close the member that holds it"
                                    : "; stop it")
                            + " first, or choose another directory with --wal-dir",
                    locked);
        } catch (IOException failure) {
            throw new ComponentException("cannot open the log in " + directory + ": " + failure, failure);
        }
    }

    @Override
    public boolean view(RecordVisitor records) {
        Path directory = context.directory();
        Volume unchanged = Volumes.readOnly(files);
        if (!files.exists(directory)) {
            return true;
        }
        try {
            long identity = LogIdentity.of(directory, unchanged, () -> 0);
            SyncCheckpoint checkpoint = SyncCheckpoint.read(directory, unchanged, identity);
            LogRecovery recovery = new LogRecovery(directory, unchanged, identity, checkpoint, records);
            for (Segment segment : recovery.recover(segmentNumbers(directory))) {
                segment.letGo();
            }
            return true;
        } catch (IOException failure) {
            throw new ComponentException("cannot read the log in " + directory + ": " + failure, failure);
        }
    }

    @Override
    public boolean rescue(RecordVisitor records) {
        Path directory = context.directory();
        Volume unchanged = Volumes.readOnly(files);
        try {
            new LogRescue(unchanged).handOver(directory, segmentNumbers(directory), records);
            return true;
        } catch (IOException failure) {
            throw new ComponentException("cannot read the log in " + directory + ": " + failure, failure);
        }
    }

    private WriteAheadLog open(Path directory, Closeable lock, RecordVisitor replay) throws IOException {
        long identity = LogIdentity.of(
                directory, files, () -> context.runtime().secureRandom().nextLong());
        SyncCheckpoint checkpoint = SyncCheckpoint.read(directory, files, identity);
        List<Long> numbers = segmentNumbers(directory);
        long nextNumber = Math.max(checkpoint.segment(), numbers.isEmpty() ? 0 : numbers.get(numbers.size() - 1)) + 1;
        LogSpace space = new LogSpace();
        SegmentMaker maker =
                new SegmentMaker(directory, files, writing.choose(), sizes.preallocate(), identity, nextNumber);
        SegmentSupply supply = new SegmentSupply(maker, sizes, files, directory, space, context.runtime());
        supply.request();
        try {
            LogRecovery recovery = new LogRecovery(directory, files, identity, checkpoint, replay);
            SegmentList segments = new SegmentList();
            recovery.recover(numbers).forEach(segments::add);
            return new SegmentedLog(
                    directory,
                    lock,
                    segments,
                    checkpoint,
                    supply,
                    space,
                    new RecordEncoder(identity),
                    new RecordReader(segments, identity),
                    sizes,
                    recovery.lastLsn(),
                    context.runtime().metrics());
        } catch (Throwable failure) {
            supply.close();
            throw failure;
        }
    }

    private List<Long> segmentNumbers(Path directory) throws IOException {

        List<Long> numbers = new ArrayList<>();
        for (String name : files.list(directory)) {
            SegmentLayout.number(name).ifPresent(numbers::add);
        }
        return numbers;
    }
}
