package io.kvorum.replication.driver.log;

import io.kvorum.replication.codec.SnapshotMetaCodec;
import io.kvorum.replication.log.HardState;
import io.kvorum.replication.log.LogEntry;
import io.kvorum.spi.Bytes;
import io.kvorum.spi.MemberId;
import io.kvorum.spi.NewerDataException;
import java.nio.ByteBuffer;
import java.util.Optional;

/** How this algorithm writes into a log. Numbers are big-endian; the record's type says what follows. */
public final class LogRecords {
    /** term (8), vote (8, 0 for nobody), commit (8); only if the protocol has a value of its own: its format (1), and the value. */
    static final byte HARD_STATE = 1;

    /** index (8), term (8), kind (1), payload. */
    static final byte ENTRY = 2;

    /** index (8), term (8): everything up to there is in the machine, durably; the log may begin after it. */
    static final byte MARK = 3;

    /** A {@link SnapshotMetaCodec snapshot} that the machine is about to take over. */
    static final byte SNAPSHOT = 4;

    public static final int ENTRY_HEADER_BYTES = 17;

    private static final byte VALUE_FORMAT = 1;

    private LogRecords() {}

    static Bytes encode(HardState hardState) {
        Bytes value = hardState.value();
        ByteBuffer target = ByteBuffer.allocate(value.isEmpty() ? 24 : 25 + value.length());
        target.putLong(hardState.term());
        target.putLong(hardState.vote().map(MemberId::value).orElse(0L));
        target.putLong(hardState.commit());
        if (!value.isEmpty()) {
            target.put(VALUE_FORMAT).put(value.toByteBuffer());
        }
        return Bytes.wrap(target.array());
    }

    static HardState decodeHardState(ByteBuffer source) {
        long term = source.getLong();
        long vote = source.getLong();
        long commit = source.getLong();
        if (source.hasRemaining() && source.get() != VALUE_FORMAT) {
            throw new NewerDataException("the log has a protocol's value in a format");
        }
        return new HardState(
                term, vote == 0 ? Optional.empty() : Optional.of(new MemberId(vote)), commit, Bytes.copyOf(source));
    }

    /** What precedes the payload. */
    static Bytes encodeHeader(LogEntry entry) {
        ByteBuffer target = ByteBuffer.allocate(ENTRY_HEADER_BYTES);
        target.putLong(entry.index());
        target.putLong(entry.term());
        target.put(entry.kind().code());
        return Bytes.wrap(target.array());
    }

    static LogEntry decodeEntry(ByteBuffer source) {
        long index = source.getLong();
        long term = source.getLong();
        LogEntry.Kind kind = LogEntry.Kind.of(source.get());
        return new LogEntry(index, term, kind, Bytes.copyOf(source));
    }

    static Bytes encodeMark(long index, long term) {
        ByteBuffer target = ByteBuffer.allocate(16);
        target.putLong(index);
        target.putLong(term);
        return Bytes.wrap(target.array());
    }
}
