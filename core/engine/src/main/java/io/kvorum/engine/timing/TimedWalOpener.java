package io.kvorum.engine.timing;

import io.kvorum.spi.Bytes;
import io.kvorum.spi.runtime.NodeRuntime;
import io.kvorum.spi.wal.RecordVisitor;
import io.kvorum.spi.wal.WalDecorator;
import io.kvorum.spi.wal.WalOpener;
import io.kvorum.spi.wal.WriteAheadLog;

/** Measures the calls to a write-ahead log. It must wrap the plug-in directly, so that it measures nothing else. */
public final class TimedWalOpener implements WalOpener {
    private final WalOpener opener;
    private final DataMeter open;
    private final DataMeter append;
    private final CallTimer sync;
    private final DataMeter read;
    private final CallTimer releaseBefore;

    public TimedWalOpener(WalOpener opener, NodeRuntime runtime) {
        this.opener = opener;
        open = data(runtime, "open");
        append = data(runtime, "append");
        sync = timer(runtime, "sync");
        read = data(runtime, "read");
        releaseBefore = timer(runtime, "release_before");
    }

    private static CallTimer timer(NodeRuntime runtime, String method) {
        String help = "Duration of calls to the write-ahead log plug-in, by method.";
        return new CallTimer(
                runtime.clock(),
                runtime.metrics()
                        .histogram("kvorum_wal_call_duration_seconds", help, CallTimer.buckets(), "method", method));
    }

    private static DataMeter data(NodeRuntime runtime, String method) {
        String records = "Records appended to or read from the write-ahead log plug-in, by method.";
        String bytes = "Payload bytes appended to or read from the write-ahead log plug-in, by method.";
        return new DataMeter(
                timer(runtime, method),
                runtime.metrics().counter("kvorum_wal_records_total", records, "method", method),
                runtime.metrics().counter("kvorum_wal_bytes_total", bytes, "method", method));
    }

    @Override
    public WriteAheadLog open(RecordVisitor replay) {
        return new TimedLog(open.timer().call(() -> opener.open(counting(replay, open))));
    }

    @Override
    public boolean view(RecordVisitor records) {
        return opener.view(records);
    }

    @Override
    public boolean rescue(RecordVisitor records) {
        return opener.rescue(records);
    }

    private static RecordVisitor counting(RecordVisitor visitor, DataMeter meter) {
        return (lsn, type, payload) -> {
            meter.count(1, payload.remaining());
            visitor.record(lsn, type, payload);
        };
    }

    private final class TimedLog extends WalDecorator {
        TimedLog(WriteAheadLog log) {
            super(log);
        }

        @Override
        public long append(byte type, Bytes... payload) {
            long begun = append.timer().now();
            long lsn;
            try {
                lsn = log.append(type, payload);
            } finally {
                append.timer().end(begun);
            }
            long bytes = 0;
            for (Bytes part : payload) {
                bytes += part.length();
            }
            append.count(1, bytes);
            return lsn;
        }

        @Override
        public long sync() {
            long begun = sync.now();
            try {
                return log.sync();
            } finally {
                sync.end(begun);
            }
        }

        @Override
        public int read(long fromLsn, int maxRecords, long maxBytes, RecordVisitor visitor) {
            return read.timer().call(() -> log.read(fromLsn, maxRecords, maxBytes, counting(visitor, read)));
        }

        @Override
        public void releaseBefore(long lsn) {
            releaseBefore.run(() -> log.releaseBefore(lsn));
        }
    }
}
