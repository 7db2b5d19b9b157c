package io.kvorum.replication.driver.status;

import io.kvorum.replication.log.LogEntry;
import io.kvorum.spi.consensus.ReplicationStatistics.Traffic;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Counts requests to append entries, and what there was of them in the last full second. One thread. */
final class TrafficMeter {
    private long requests;
    private long second;
    private long requestsNow;
    private long bytesNow;
    private long requestsBefore;
    private long bytesBefore;

    /** @param now monotonic time in nanoseconds */
    void add(List<LogEntry> entries, long now) {
        turn(now);
        requests++;
        requestsNow++;
        for (int i = 0; i < entries.size(); i++) {
            bytesNow += entries.get(i).bytes();
        }
    }

    Traffic at(long now) {
        turn(now);
        return new Traffic(requests, requestsBefore, bytesBefore);
    }

    private void turn(long now) {
        long present = TimeUnit.NANOSECONDS.toSeconds(now);
        if (present != second) {
            boolean next = present == second + 1;
            requestsBefore = next ? requestsNow : 0;
            bytesBefore = next ? bytesNow : 0;
            requestsNow = 0;
            bytesNow = 0;
            second = present;
        }
    }
}
