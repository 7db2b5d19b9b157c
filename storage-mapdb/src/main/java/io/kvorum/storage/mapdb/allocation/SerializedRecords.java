package io.kvorum.storage.mapdb.allocation;

import java.io.IOException;
import java.io.UncheckedIOException;
import org.mapdb.DataInput2;
import org.mapdb.DataOutput2;
import org.mapdb.Serializer;

/** Passes a record that is already serialized to MapDB's store, without copying it. */
enum SerializedRecords implements Serializer<DataOutput2> {
    SERIALIZER;

    static <R> DataOutput2 of(R record, Serializer<R> serializer) {
        DataOutput2 output = new DataOutput2();
        try {
            serializer.serialize(output, record);
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
        return output;
    }

    @Override
    public void serialize(DataOutput2 output, DataOutput2 record) {
        output.buf = record.buf;
        output.pos = record.pos;
    }

    @Override
    public DataOutput2 deserialize(DataInput2 input, int available) {
        throw new UnsupportedOperationException("records are read with their own serializer");
    }
}
