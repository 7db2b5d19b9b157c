package io.kvorum.tck.wal;

import static io.kvorum.tck.search.Differences.requireEqual;

import io.kvorum.spi.Bytes;
import io.kvorum.spi.Experimental;
import io.kvorum.spi.volume.Volume;
import io.kvorum.spi.wal.WalContext;
import io.kvorum.spi.wal.WalOpener;
import io.kvorum.spi.wal.WriteAheadLog;
import io.kvorum.tck.FixedWalContext;
import io.kvorum.tck.Violation;
import io.kvorum.tck.search.Sizes;
import io.kvorum.tck.sim.SimulatedRuntime;
import io.kvorum.tck.sim.disk.PowerFailureSearch;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * Appends, syncs and releases. After a crash, the log must be a gapless part of the history with all synced, unreleased records.
 * Experimental until a third-party plug-in's tests use it.
 */
@Experimental
public final class LogWorkload implements PowerFailureSearch.Workload {
    private final SplittableRandom random;
    private final int recordBytesMax;
    private final Function<WalContext, WalOpener> factory;
    private WalModel model = new WalModel();
    /** If releases are rare, each one deletes several segments. */
    private final int syncsPerRelease;
    /** The last record that a sync has covered. The model also counts those that were replayed. */
    private long syncedByCall;

    private @Nullable WriteAheadLog log;

    public LogWorkload(long seed, int recordBytesMax, Function<WalContext, WalOpener> factory) {
        this.random = new SplittableRandom(seed);
        this.recordBytesMax = recordBytesMax;
        this.factory = factory;
        syncsPerRelease = seed % 3 == 2 ? 40 : 4;
    }

    @Override
    public Runnable recover(SimulatedRuntime runtime, Volume volume) {
        List<Long> replayed = new ArrayList<>();
        WriteAheadLog opened = factory.apply(
                        new FixedWalContext(runtime, runtime.directory(), recordBytesMax).withVolume(volume))
                .open((lsn, type, payload) -> {
                    replayed.add(lsn);
                    try {
                        model.requireRecord("open()", lsn, new WalRecord(lsn, type, Bytes.copyOf(payload)));
                    } catch (AssertionError wrong) {
                        throw new Violation(String.valueOf(wrong.getMessage()), "WAL-4");
                    }
                });
        log = opened;
        long first = opened.firstLsn();
        long last = opened.appendedLsn();
        if (last < model.synced()) {
            boolean wasSynced = last < syncedByCall;
            throw new Violation(
                    "the last recovered record is LSN " + last + ", but "
                            + (wasSynced
                                    ? "sync() had returned " + syncedByCall
                                    : "open() had replayed " + model.synced()),
                    model.released() > model.synced() ? Violation.NO_RULE : wasSynced ? "WAL-2" : "WAL-6");
        }
        if (first > model.released()) {
            // The crash may have lost them (WAL-2), or a release may have gone too far (WAL-9).
            throw new Violation(
                    "the first recovered record is LSN " + first + ", but those from LSN " + model.released()
                            + " were not released",
                    model.released() == 1 ? "WAL-2" : Violation.NO_RULE);
        }
        requireEqual(
                replayed,
                LongStream.rangeClosed(first, last).boxed().toList(),
                "the LSNs that open() replayed",
                "WAL-4");
        List<Integer> lost = model.lengthsAfter(last);
        model.continueAfter(last);
        if (lost.size() > 1 && random.nextInt(3) > 0) {
            return replaceAndIdle(lost.subList(0, random.nextInt(1, lost.size())));
        }
        return () -> write(random.nextInt(1, 20), this::smallPayload);
    }

    /**
     * Replaces some of the lost records with others of the same lengths, and then appends nothing until the next crash. If recovery has left
     * an intact record behind a torn one, the new records may end exactly where it begins, so that it comes back.
     */
    private Runnable replaceAndIdle(List<Integer> lengths) {
        Deque<Integer> left = new ArrayDeque<>(lengths);
        return () -> {
            if (!left.isEmpty()) {
                write(left.size(), () -> payload(left.remove()));
            }
        };
    }

    @Override
    public LogWorkload copy(long seed) {
        LogWorkload copy = new LogWorkload(seed, recordBytesMax, factory);
        copy.model = model.copy();
        copy.syncedByCall = syncedByCall;
        return copy;
    }

    private Bytes smallPayload() {
        return payload(random.nextInt(random.nextInt(8) == 0 ? 60_000 : 600));
    }

    private Bytes payload(int bytes) {
        byte[] payload = new byte[Math.min(recordBytesMax, bytes)];
        random.nextBytes(payload);
        return Bytes.wrap(payload);
    }

    /** A segment may be limited by its size or by its number of records, so some operations append many small ones. */
    @Override
    public long grow() {
        boolean many = random.nextInt(8) == 0;
        int records = many ? 1_000 : random.nextInt(1, 8);
        int bytes = Math.min(recordBytesMax, random.nextInt(many ? 40 : 256 << 10));
        write(records, () -> Sizes.sparse(random, bytes));
        return (long) records * Math.max(bytes, 1);
    }

    private void write(int records, Supplier<Bytes> payloads) {
        WriteAheadLog open = Objects.requireNonNull(log);
        for (int i = 0; i < records; i++) {
            Bytes payload = payloads.get();
            model.append((byte) 1, payload);
            open.append((byte) 1, payload);
        }
        if (random.nextInt(3) > 0) {
            syncedByCall = open.sync();
            model.synced(syncedByCall);
            if (random.nextInt(syncsPerRelease) == 0) {
                long all = syncedByCall + 1;
                model.release(random.nextInt(4) == 0 ? all : random.nextLong(model.released(), all + 1));
                open.releaseBefore(model.released());
            }
        }
    }
}
