package io.kvorum.engine.snapshot;

import io.kvorum.spi.Bytes;
import io.kvorum.spi.storage.StorageImages;
import io.kvorum.state.snapshot.SnapshotFormat;
import java.io.IOException;
import java.io.InputStream;
import java.io.PushbackInputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

/**
 * The start of a snapshot that consists of a storage image: a magic number, and the SHA-256 of the format. The {@link ImageCheckpoints}
 * follow, and then the unchanged image, which the storage verifies (STO-14). Releases without images reject the magic number.
 */
final class ImageHeader {
    static final Bytes MAGIC = Bytes.utf8("KVIMAG1\n");

    private ImageHeader() {}

    /** The storage's format with the version of this layout. Version 1 had no checkpoints, and no prefix. */
    static String formatOf(StorageImages images) {
        return "2 " + images.format();
    }

    static Bytes of(String format) {
        return Bytes.wrap(ByteBuffer.allocate(MAGIC.length() + SnapshotFormat.DIGEST_BYTES)
                .put(MAGIC.toByteBuffer())
                .put(SnapshotFormat.digest().digest(format.getBytes(StandardCharsets.UTF_8)))
                .array());
    }

    /** Whether a snapshot is an image. Consumes nothing; the stream must be able to take the magic number back. */
    static boolean isNext(PushbackInputStream snapshot) throws IOException {
        byte[] start = snapshot.readNBytes(MAGIC.length());
        snapshot.unread(start);
        return Bytes.wrap(start).equals(MAGIC);
    }

    /** Consumes the header, and returns whether it names this format. */
    static boolean matches(InputStream snapshot, String format) throws IOException {
        Bytes expected = of(format);
        return Bytes.wrap(snapshot.readNBytes(expected.length())).equals(expected);
    }
}
