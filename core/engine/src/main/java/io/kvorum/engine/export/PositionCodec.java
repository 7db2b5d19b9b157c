package io.kvorum.engine.export;

import io.kvorum.spi.Bytes;
import io.kvorum.spi.export.ExportPosition;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Map;
import java.util.TreeMap;

/**
 * Encodes acknowledged positions, for the disk and for other members. There is no checksum, because a position is compared with the
 * history before it is used.
 *
 * <pre>
 * format (1 byte) · count (2 bytes) · for each exporter: name (2 bytes of length, UTF-8) · index, term, revision, time (8 bytes each)
 * </pre>
 */
final class PositionCodec {
    private static final int FORMAT = 1;

    private PositionCodec() {}

    static Bytes encode(Map<String, ExportPosition> positions) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (DataOutputStream out = new DataOutputStream(bytes)) {
            out.writeByte(FORMAT);
            out.writeShort(positions.size());
            for (Map.Entry<String, ExportPosition> entry : positions.entrySet()) {
                ExportPosition position = entry.getValue();
                out.writeUTF(entry.getKey());
                out.writeLong(position.index());
                out.writeLong(position.term());
                out.writeLong(position.revision());
                out.writeLong(position.wallMilliseconds());
            }
        } catch (IOException impossible) {
            throw new UncheckedIOException("failed to write to an in-memory buffer", impossible);
        }
        return Bytes.wrap(bytes.toByteArray());
    }

    static Map<String, ExportPosition> decode(Bytes bytes) throws IOException {
        DataInputStream in =
                new DataInputStream(new ByteArrayInputStream(bytes.array(), bytes.offset(), bytes.length()));
        int format = in.readUnsignedByte();
        if (format != FORMAT) {
            throw new IOException("format " + format + " is not supported by this release");
        }
        Map<String, ExportPosition> positions = new TreeMap<>();
        for (int left = in.readUnsignedShort(); left > 0; left--) {
            positions.put(in.readUTF(), new ExportPosition(in.readLong(), in.readLong(), in.readLong(), in.readLong()));
        }
        return positions;
    }
}
