package io.kvorum.utl.command;

import com.google.protobuf.InvalidProtocolBufferException;
import io.kvorum.api.mvccpb.KeyValue;
import io.kvorum.spi.Bytes;
import io.kvorum.spi.ComponentException;
import io.kvorum.spi.storage.RowCursor;
import io.kvorum.state.etcdfile.Bucket;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.function.LongConsumer;
import java.util.regex.Pattern;
import java.util.zip.CRC32C;

/** The summary of a snapshot file, computed by reading all of its rows (F152 to F157). */
final class Content {
    private static final int REVISION_BYTES = 17;
    private static final Pattern VERSION = Pattern.compile("\\d+\\.\\d+\\.\\d+");
    private static final Bytes STORAGE_VERSION = Bytes.utf8("storageVersion");

    private final CRC32C hash = new CRC32C();
    private final LiveKeys liveKeys = new LiveKeys();
    private long revision;
    private String version = "";

    /** Reads all rows, and reports the number of bytes read so far. */
    void add(List<Bucket> buckets, LongConsumer progress) {
        long read = 0;
        for (Bucket bucket : buckets) {
            hash.update(bucket.name().getBytes(StandardCharsets.UTF_8));
            try (RowCursor rows = bucket.rows().get()) {
                while (rows.next()) {
                    Bytes key = rows.key();
                    Bytes value = rows.value();
                    hash.update(key.array(), key.offset(), key.length());
                    hash.update(value.array(), value.offset(), value.length());
                    note(bucket.name(), key, value);
                    read += key.length() + value.length();
                    progress.accept(read);
                }
            }
        }
    }

    private void note(String bucket, Bytes key, Bytes value) {
        if (bucket.equals("key")) {
            change(key, value);
        } else if (bucket.equals("meta")
                && key.equals(STORAGE_VERSION)
                && VERSION.matcher(value.toUtf8()).matches()) {
            version = value.toUtf8();
        }
    }

    private void change(Bytes row, Bytes value) {
        if (row.length() < REVISION_BYTES) {
            throw new ComponentException("the file is damaged: history row " + row + " has an invalid revision");
        }
        revision = row.toByteBuffer().getLong();
        byte[] key;
        try {
            key = KeyValue.parser()
                    .parseFrom(value.array(), value.offset(), value.length())
                    .getKey()
                    .toByteArray();
        } catch (InvalidProtocolBufferException damaged) {
            throw new ComponentException(
                    "the file is damaged: the change at revision " + revision + " cannot be parsed");
        }
        boolean deleted = row.length() > REVISION_BYTES && row.get(REVISION_BYTES) == 't';
        liveKeys.set(key, !deleted);
    }

    long hash() {
        return hash.getValue();
    }

    long revision() {
        return revision;
    }

    int keys() {
        return liveKeys.count();
    }

    String version() {
        return version;
    }
}
