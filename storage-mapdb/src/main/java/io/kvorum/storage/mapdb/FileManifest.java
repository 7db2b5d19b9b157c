package io.kvorum.storage.mapdb;

import io.kvorum.storage.mapdb.value.ValueFile;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * The start of a {@link FileImage}: the state that a store keeps outside its pages between two commits.
 *
 * <pre>
 * manifest := magic (4) · size of the fields (4) · their checksum (4) · fields
 * fields   := dataBytes (8) · unlistedBytes (8) · marker (8) · file*
 * file     := number (4) · bytes (8) · liveBytes (8) · liveValueBytes (8)
 * </pre>
 *
 * @param dataBytes the length of the data file, including pages that were never written
 * @param unlistedBytes its unused space that is not in MapDB's free lists
 * @param marker the prefix of the references to value files
 */
record FileManifest(long dataBytes, long unlistedBytes, long marker, List<ValueFile> valueFiles) {
    /** Negative, unlike the first number of a {@link RowImage}. The last byte is the format version. */
    static final int MAGIC = 0xF11E5002;

    private static final int HEADER_BYTES = 3 * Integer.BYTES;
    private static final int FIXED_BYTES = 3 * Long.BYTES;
    private static final int FILE_BYTES = Integer.BYTES + 3 * Long.BYTES;

    /** Enough for more than 30 TB of value files. */
    private static final int FIELD_BYTES_MAX = 16 << 20;

    ByteBuffer encode() {
        ByteBuffer fields = ByteBuffer.allocate(FIXED_BYTES + FILE_BYTES * valueFiles.size());
        fields.putLong(dataBytes).putLong(unlistedBytes).putLong(marker);
        for (ValueFile file : valueFiles) {
            fields.putInt(file.number())
                    .putLong(file.bytes())
                    .putLong(file.liveBytes())
                    .putLong(file.liveValueBytes());
        }
        return ByteBuffer.allocate(HEADER_BYTES + fields.capacity())
                .putInt(MAGIC)
                .putInt(fields.capacity())
                .putInt(MapDbImages.checksum(0, MAGIC, fields.flip()))
                .put(fields.flip())
                .flip();
    }

    static FileManifest read(ImageInput image) {
        ByteBuffer header = image.read(HEADER_BYTES);
        int magic = header.getInt();
        int size = header.getInt();
        if (size < FIXED_BYTES || size > FIELD_BYTES_MAX || (size - FIXED_BYTES) % FILE_BYTES != 0) {
            throw image.damaged("its manifest has an invalid size");
        }
        ByteBuffer fields = image.read(size);
        if (header.getInt() != MapDbImages.checksum(0, magic, fields.duplicate())) {
            throw image.damaged("its manifest does not match its checksum");
        }
        long dataBytes = fields.getLong();
        long unlistedBytes = fields.getLong();
        long marker = fields.getLong();
        List<ValueFile> files = new ArrayList<>();
        while (fields.hasRemaining()) {
            files.add(new ValueFile(fields.getInt(), fields.getLong(), fields.getLong(), fields.getLong()));
        }
        return new FileManifest(dataBytes, unlistedBytes, marker, files);
    }
}
