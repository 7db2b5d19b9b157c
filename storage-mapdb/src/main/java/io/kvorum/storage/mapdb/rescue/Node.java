package io.kvorum.storage.mapdb.rescue;

import io.kvorum.spi.Bytes;
import io.kvorum.spi.storage.Keyspace;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.mapdb.DBException;
import org.mapdb.DataIO;
import org.mapdb.DataInput2;

/**
 * A node of a tree. Unlike MapDB's parser, this one checks all sizes, so it can test whether an arbitrary record is a node.
 *
 * @param lowerBound exclusive; empty for the first node of a level
 * @param upperBound inclusive; null for the last node of a level
 * @param next the record ID of the next node of the level, or 0
 * @param children empty for a leaf
 */
record Node(Bytes lowerBound, @Nullable Bytes upperBound, int next, List<Integer> children, List<Row> rows) {
    private static final int INNER = 8;
    private static final int FIRST = 4;
    private static final int LAST = 2;
    private static final int UPPER_BOUND_IS_ROW = 1;
    private static final int FLAG_BITS = 4;

    /** Has the ID of its value's record in a bulk keyspace. Otherwise it has the value, and that ID is 0. */
    record Row(Bytes key, Bytes value, int valueId) {}

    boolean isLeaf() {
        return children.isEmpty();
    }

    static boolean isEmptyRoot(byte[] record) {
        return record.length == 1 && (record[0] & Byte.MAX_VALUE) == DataIO.parity1Set((FIRST | LAST) << 1);
    }

    /** Returns null if the record is lost, or cannot be a node of this keyspace. */
    static @Nullable Node parse(byte @Nullable [] record, Keyspace keyspace) {
        if (record == null || record.length == 0) {
            return null;
        }
        DataInput2 input = new DataInput2.ByteArray(record);
        try {
            Node node = read(input, keyspace);
            return input.getPos() == record.length ? node : null;
        } catch (IOException | DBException | IndexOutOfBoundsException malformed) {
            return null;
        }
    }

    private static @Nullable Node read(DataInput2 input, Keyspace keyspace) throws IOException {
        int header = DataIO.parity1Get(input.unpackInt()) >>> 1;
        boolean isFirst = (header & FIRST) != 0;
        boolean isLast = (header & LAST) != 0;
        int next = isLast ? 0 : id(input.unpackLong());
        Keyspace.KeyShape shape = keyspace.shape();
        List<Bytes> keys = new ArrayList<>();
        while (keys.size() < (header >>> FLAG_BITS)) {
            Bytes key = bytes(input, shape.isFixed() ? shape.lengthMin() : input.unpackInt());
            if (key.length() < shape.lengthMin() || key.length() > shape.lengthMax()) {
                return null;
            }
            keys.add(key);
        }
        int from = isFirst ? 0 : 1;
        int to = keys.size() - (isLast ? 0 : 1);
        List<Integer> children = new ArrayList<>();
        List<Row> rows = new ArrayList<>();
        if ((header & INNER) != 0) {
            for (int i = from; i <= to; i++) {
                children.add(id(input.unpackLong()));
            }
        } else {
            for (int i = from; i < to + (header & UPPER_BOUND_IS_ROW); i++) {
                rows.add(
                        keyspace.size() == Keyspace.SizeClass.BULK
                                ? new Row(keys.get(i), Bytes.EMPTY, id(DataIO.unpackRecid(input)))
                                : new Row(keys.get(i), bytes(input, input.unpackInt()), 0));
            }
        }
        return new Node(isFirst ? Bytes.EMPTY : keys.get(0), isLast ? null : keys.get(to), next, children, rows);
    }

    private static int id(long id) {
        return (int) Objects.checkIndex(id, (long) Integer.MAX_VALUE);
    }

    private static Bytes bytes(DataInput2 input, int length) {
        byte[] record = input.internalByteArray();
        int start = Objects.checkFromIndexSize(input.getPos(), length, record.length);
        input.setPos(start + length);
        return Bytes.wrap(record, start, length);
    }
}
