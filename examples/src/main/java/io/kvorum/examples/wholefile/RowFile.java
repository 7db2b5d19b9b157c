package io.kvorum.examples.wholefile;

import io.kvorum.spi.Bytes;
import io.kvorum.spi.ComponentException;
import io.kvorum.spi.storage.StorageCorruptionException;
import io.kvorum.spi.storage.StorageException;
import io.kvorum.spi.volume.Volume;
import io.kvorum.spi.volume.VolumeFile;
import io.kvorum.spi.volume.VolumeFullException;
import io.kvorum.spi.volume.Volumes;
import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Map;
import java.util.zip.CRC32C;

/** The file of all rows: for each its keyspace, key and value with their lengths; a checksum of everything at the end. */
final class RowFile {
    private static final int CHECKSUM_BYTES = 8;

    private final Volume volume;
    private final Path file;
    private volatile long size;
    private volatile boolean waitsForSpace = true;

    RowFile(Volume volume, Path directory) {
        try {
            Volumes.createDirectoryDurably(volume, directory);
        } catch (IOException failure) {
            throw new ComponentException("cannot make " + directory + ": " + failure, failure);
        }
        this.volume = volume;
        this.file = directory.resolve("rows");
    }

    long size() {
        return size;
    }

    RowMaps read() {
        RowMaps rows = new RowMaps();
        if (!volume.exists(file)) {
            return rows;
        }
        try {
            byte[] content = Volumes.read(volume, file);
            size = content.length;
            volume.syncDirectory(file.getParent()); // a killed process may not have synced its rename
            ByteBuffer in = ByteBuffer.wrap(content);
            int end = content.length - CHECKSUM_BYTES;
            if (end < 0 || in.getLong(end) != checksum(content, end)) {
                throw new StorageCorruptionException(file + " is damaged: its checksum is wrong", null); // STO-8
            }
            while (in.position() < end) {
                rows.set(part(in).toUtf8(), part(in), part(in));
            }
            return rows;
        } catch (IOException failure) {
            throw new StorageException("cannot read " + file, failure);
        }
    }

    private static Bytes part(ByteBuffer in) {
        byte[] bytes = new byte[in.getInt()];
        in.get(bytes);
        return Bytes.wrap(bytes);
    }

    /** Returns when the new content would survive a loss of power. */
    void replace(RowMaps rows) {
        try {
            byte[] content = encode(rows);
            while (!tryReplace(content)) {
                volume.awaitSpace();
            }
            size = content.length;
        } catch (IOException failure) {
            throw new StorageException("cannot write " + file, failure);
        }
    }

    /** The steps of {@code Volumes.replace}. Returns false if the disk is full. */
    private boolean tryReplace(byte[] content) throws IOException {
        Path draftName = file.resolveSibling("rows.draft");
        try {
            try (VolumeFile draft = volume.open(draftName, Volume.Mode.CREATE)) {
                draft.truncate(0);
                draft.write(ByteBuffer.wrap(content), 0);
                draft.sync();
            }
            Volumes.renameDurably(volume, draftName, file);
            return true;
        } catch (VolumeFullException full) {
            if (!waitsForSpace) {
                throw full;
            }
            return false;
        }
    }

    void stopWaiting() {
        waitsForSpace = false;
    }

    private static byte[] encode(RowMaps rows) throws IOException {
        ByteArrayOutputStream content = new ByteArrayOutputStream();
        DataOutputStream out = new DataOutputStream(content);
        for (Map.Entry<String, Map<Bytes, Bytes>> keyspace : rows.all().entrySet()) {
            for (Map.Entry<Bytes, Bytes> row : keyspace.getValue().entrySet()) {
                write(out, Bytes.utf8(keyspace.getKey()));
                write(out, row.getKey());
                write(out, row.getValue());
            }
        }
        out.writeLong(checksum(content.toByteArray(), content.size()));
        return content.toByteArray();
    }

    private static void write(DataOutputStream out, Bytes part) throws IOException {
        out.writeInt(part.length());
        out.write(part.array(), part.offset(), part.length());
    }

    private static long checksum(byte[] bytes, int length) {
        CRC32C checksum = new CRC32C();
        checksum.update(bytes, 0, length);
        return checksum.getValue();
    }
}
