package io.kvorum.storage.mapdb;

import io.kvorum.spi.storage.StorageCorruptionException;
import java.io.IOException;
import java.io.InputStream;
import java.io.PushbackInputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;

/** An arriving image. Its failures are unchecked, so that they are not mistaken for failures of this member's disk. One thread. */
final class ImageInput {
    private final PushbackInputStream image;
    private long position;

    ImageInput(InputStream image) {
        this.image = new PushbackInputStream(image, Integer.BYTES);
    }

    long position() {
        return position;
    }

    int peekInt() {
        byte[] bytes = new byte[Integer.BYTES];
        int next = read(bytes, bytes.length).getInt();
        position -= Integer.BYTES;
        try {
            image.unread(bytes);
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
        return next;
    }

    ByteBuffer read(int size) {
        if (size <= MapDbImages.CHUNK_BYTES) {
            return read(new byte[size], size);
        }
        try {
            // A large size may be corrupt, so allocate memory only as the bytes arrive
            byte[] bytes = image.readNBytes(size);
            return complete(bytes, bytes.length, size);
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    ByteBuffer read(byte[] buffer, int size) {
        try {
            return complete(buffer, image.readNBytes(buffer, 0, size), size);
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    private ByteBuffer complete(byte[] bytes, int count, int expected) {
        position += count;
        if (count < expected) {
            throw damaged("it is truncated");
        }
        return ByteBuffer.wrap(bytes, 0, count);
    }

    StorageCorruptionException damaged(String what) {
        return new StorageCorruptionException(
                "the storage image is damaged near position " + position + ": " + what, null);
    }
}
