package io.kvorum.state.schema;

import io.kvorum.spi.Bytes;
import io.kvorum.spi.storage.Keyspace;

/**
 * One kind of stored row.
 *
 * @param number by which snapshots name it, 1 to {@value #NUMBER_MAX}: never given twice, never changed
 * @param name for people
 * @param keyspace where such rows are
 * @param prefix how their keys begin, and no other's in that keyspace; empty if there are no others
 * @param dataVersion number of the release that it came with: releases that change no kind share one, and storages
 *     say which is the newest that they hold
 */
public record RowKind(int number, String name, Keyspace keyspace, Bytes prefix, int dataVersion) {
    /** Largest number. */
    public static final int NUMBER_MAX = Byte.MAX_VALUE;

    public RowKind {
        if (dataVersion < 1) {
            throw new IllegalArgumentException("row kind " + name + " names no release that introduced it");
        }
        if (number < 1 || number > NUMBER_MAX) {
            throw new IllegalArgumentException("row kind " + name + " has the invalid number " + number);
        }
    }

    /** Whether a key of the keyspace belongs to such a row. */
    public boolean hasKey(Bytes key) {
        int length = prefix.length();
        return length == 0 || key.length() >= length && key.slice(0, length).equals(prefix);
    }

    @Override
    public String toString() {
        return name;
    }
}
