package io.kvorum.engine.counter;

import com.google.protobuf.Int64Value;
import io.kvorum.spi.Bytes;
import io.kvorum.spi.storage.Keyspace;
import io.kvorum.state.command.Operation;
import io.kvorum.state.part.Handler;
import io.kvorum.state.part.Replacement;
import io.kvorum.state.part.ReplicatedPart;
import io.kvorum.state.part.Turn;
import io.kvorum.state.schema.EngineRows;
import io.kvorum.state.schema.RowKind;
import java.nio.ByteBuffer;
import java.util.List;

/** A number that clients raise. It came with release 3.8. */
public final class CounterPart implements ReplicatedPart {
    /** Adds to the number and answers with the sum. */
    public static final Operation<Int64Value, Int64Value> ADD = new Operation<>(100, "CounterAdd", Int64Value.parser());

    private static final Keyspace KEYSPACE =
            new Keyspace("counter", Keyspace.KeyShape.fixed(1), Keyspace.SizeClass.SMALL);
    private static final RowKind SUM = new RowKind(100, "counter", KEYSPACE, Bytes.EMPTY, EngineRows.DATA_VERSION + 1);
    private static final Bytes KEY = Bytes.utf8("n");

    private volatile long number;

    /** Any thread. */
    public long number() {
        return number;
    }

    @Override
    public List<Keyspace> keyspaces() {
        return List.of(KEYSPACE);
    }

    @Override
    public List<RowKind> rows() {
        return List.of(SUM);
    }

    @Override
    public List<Handler<?, ?>> handlers() {
        return List.of(Handler.answering(ADD, this::add));
    }

    private Int64Value add(Int64Value amount, Turn turn) {
        number += amount.getValue();
        byte[] row = ByteBuffer.allocate(Long.BYTES).putLong(number).array();
        turn.batch().put(KEYSPACE, KEY, Bytes.wrap(row));
        return Int64Value.of(number);
    }

    @Override
    public Replacement beginReplacement() {
        return new Replacement() {
            private long stored;

            @Override
            public void add(Keyspace keyspace, Bytes key, Bytes value) {
                stored = value.toByteBuffer().getLong();
            }

            @Override
            public void takeOver() {
                number = stored;
            }
        };
    }
}
