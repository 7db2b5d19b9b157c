package io.kvorum.engine.timing;

import io.kvorum.spi.runtime.Metrics.Counter;

/** The metrics of a method that transfers rows or log records. Any thread. */
record DataMeter(CallTimer timer, Counter rows, Counter bytes) {
    void count(long rowCount, long byteCount) {
        rows.add(rowCount);
        bytes.add(byteCount);
    }
}
