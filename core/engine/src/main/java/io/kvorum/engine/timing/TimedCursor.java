package io.kvorum.engine.timing;

import io.kvorum.spi.Bytes;
import io.kvorum.spi.storage.RowCursor;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;

/**
 * Records a scan as one call when it is closed, without the time that the caller spends between the rows. Reading the clock
 * can cost as much as reading a row, so the time of a long scan is estimated from a sample. Rows and bytes are exact.
 */
final class TimedCursor implements RowCursor {
    private static final int EXACT_ROWS = 8;

    /** A prime, so that the sample does not coincide with a storage's page size. */
    private static final int STRIDE = 13;

    private final RowCursor cursor;
    private final Scans scans;
    private final CallTimer timer;
    private int untilSample;
    private long nanoseconds;
    private long rows;
    private long bytes;

    /** The number of rows that the current row's time stands for; 0 if it is not timed. */
    private int weight;

    private boolean keyCounted;
    private boolean valueCounted;
    private boolean closed;

    /** Opens the cursors of one method. Each samples other rows than the previous one, so that repeated scans miss no slow row. */
    static final class Scans {
        private final DataMeter meter;
        private final AtomicInteger opened = new AtomicInteger();
        private final AtomicInteger openCursors = new AtomicInteger();

        Scans(DataMeter meter) {
            this.meter = meter;
        }

        RowCursor open(Supplier<RowCursor> scan) {
            return new TimedCursor(scan, this, Math.floorMod(opened.getAndIncrement(), STRIDE));
        }

        int openCursors() {
            return openCursors.get();
        }
    }

    private TimedCursor(Supplier<RowCursor> scan, Scans scans, int untilSample) {
        this.scans = scans;
        this.timer = scans.meter.timer();
        this.untilSample = untilSample;
        long begun = timer.now();
        try {
            cursor = scan.get();
        } catch (RuntimeException failure) {
            timer.end(begun);
            throw failure;
        }
        nanoseconds = timer.now() - begun;
        scans.openCursors.incrementAndGet();
    }

    @Override
    public boolean next() {
        if (rows < EXACT_ROWS) {
            weight = 1;
        } else if (untilSample-- == 0) {
            untilSample = STRIDE - 1;
            weight = STRIDE;
        } else {
            weight = 0;
        }
        keyCounted = false;
        valueCounted = false;
        long begun = begin();
        boolean found = cursor.next();
        end(begun);
        rows += found ? 1 : 0;
        return found;
    }

    @Override
    public Bytes key() {
        long begun = begin();
        Bytes key = cursor.key();
        end(begun);
        bytes += keyCounted ? 0 : key.length();
        keyCounted = true;
        return key;
    }

    @Override
    public Bytes value() {
        long begun = begin();
        Bytes value = cursor.value();
        end(begun);
        bytes += valueCounted ? 0 : value.length();
        valueCounted = true;
        return value;
    }

    private long begin() {
        return weight == 0 ? 0 : timer.now();
    }

    private void end(long begun) {
        if (weight > 0) {
            nanoseconds += weight * (timer.now() - begun);
        }
    }

    @Override
    public void close() {
        long begun = timer.now();
        try {
            cursor.close();
        } finally {
            if (!closed) {
                closed = true;
                timer.add(nanoseconds + timer.now() - begun);
                scans.meter.count(rows, bytes);
                scans.openCursors.decrementAndGet();
            }
        }
    }
}
