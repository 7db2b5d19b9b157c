package io.kvorum.tck.wal;

import io.kvorum.spi.Bytes;
import io.kvorum.spi.wal.WalDecorator;
import io.kvorum.spi.wal.WriteAheadLog;
import io.kvorum.tck.Slices;
import java.util.stream.Stream;

/** Hands every payload to the log under test as {@link Slices} (WAL-11). */
final class SlicedLog extends WalDecorator {
    SlicedLog(WriteAheadLog log) {
        super(log);
    }

    @Override
    public long append(byte type, Bytes... payload) {
        return log.append(type, Stream.of(payload).map(Slices::of).toArray(Bytes[]::new));
    }
}
