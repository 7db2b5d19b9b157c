package io.kvorum.simulation.node;

import io.kvorum.spi.Bytes;
import io.kvorum.spi.wal.SpaceState;
import io.kvorum.spi.wal.WalDecorator;
import io.kvorum.spi.wal.WalFullException;
import io.kvorum.spi.wal.WriteAheadLog;
import java.util.Arrays;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.Consumer;

/** Gives a log a disk of its own, on which only a release frees space. It reports the lack of space as late as possible. */
final class LimitedLog extends WalDecorator {
    /** The sizes of the unreleased records since the limit was set, by LSN. */
    private final NavigableMap<Long, Integer> sizes = new TreeMap<>();

    private long freeBytes;
    private boolean limited;
    private boolean full;
    private SpaceState underlying = SpaceState.OK;
    private Consumer<SpaceState> listener = state -> {};

    LimitedLog(WriteAheadLog log) {
        super(log);
    }

    /** @param bytes {@link Long#MAX_VALUE} for no limit */
    void setFreeBytes(long bytes) {
        limited = bytes != Long.MAX_VALUE;
        freeBytes = bytes;
        sizes.clear();
        setFull(false);
    }

    @Override
    public long append(byte type, Bytes... payload) {
        if (!limited) {
            return log.append(type, payload);
        }
        int size = Arrays.stream(payload).mapToInt(Bytes::length).sum();
        setFull(size > freeBytes);
        if (full) {
            throw new WalFullException("the log's disk is full");
        }
        long lsn = log.append(type, payload);
        sizes.put(lsn, size);
        freeBytes -= size;
        return lsn;
    }

    @Override
    public void releaseBefore(long lsn) {
        log.releaseBefore(lsn);
        while (!sizes.isEmpty() && sizes.firstKey() < lsn) {
            freeBytes += sizes.pollFirstEntry().getValue();
        }
    }

    @Override
    public void onSpace(Consumer<SpaceState> next) {
        listener = next;
        log.onSpace(state -> {
            underlying = state;
            announce();
        });
    }

    boolean isFull() {
        return full;
    }

    private void setFull(boolean now) {
        if (now != full) {
            full = now;
            announce();
        }
    }

    private void announce() {
        listener.accept(full ? SpaceState.LOW : underlying);
    }
}
