package io.kvorum.archive.format;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.util.Arrays;
import java.util.OptionalLong;
import java.util.random.RandomGenerator;
import java.util.zip.CRC32C;
import javax.crypto.AEADBadTagException;
import javax.crypto.Cipher;
import javax.crypto.SecretKey;
import javax.crypto.spec.GCMParameterSpec;
import org.jspecify.annotations.Nullable;

/** The header of one object, and the checksums and encryption that bind each frame to that object and to its place in it. */
final class Envelope {
    static final int VERSION = 1;

    /** Uncompressed content of a frame, at most. */
    static final int FRAME_BYTES = 256 << 10;

    /** Set in the length of an object's last frame. */
    static final int LAST = Integer.MIN_VALUE;

    private static final byte[] MAGIC = "KVARCH".getBytes(StandardCharsets.US_ASCII);
    private static final int SALT_BYTES = 16;
    private static final int CHECKED_BYTES = MAGIC.length + Short.BYTES + 1 + Long.BYTES + SALT_BYTES;
    private static final int NONCE_BYTES = 12;
    private static final int TAG_BITS = 128;

    private final String name;
    private final byte[] header;
    private final @Nullable SecretKey key;

    private Envelope(String name, byte[] header, @Nullable ArchiveKey key) {
        this.name = name;
        this.header = header;
        this.key = key == null ? null : key.forObject(name, header);
    }

    static Envelope create(String name, @Nullable ArchiveKey key, RandomGenerator random) {
        byte[] salt = new byte[SALT_BYTES];
        random.nextBytes(salt);
        ByteBuffer header = ByteBuffer.allocate(CHECKED_BYTES + Integer.BYTES)
                .put(MAGIC)
                .putShort((short) VERSION)
                .put((byte) (key == null ? 0 : 1))
                .putLong(key == null ? 0 : key.id())
                .put(salt);
        header.putInt(headerChecksum(header.array()));
        return new Envelope(name, header.array(), key);
    }

    /** Empty if the object is not encrypted. */
    static OptionalLong readKeyId(String name, InputStream in) throws IOException {
        ByteBuffer header = ByteBuffer.wrap(readHeader(name, in));
        header.position(MAGIC.length + Short.BYTES);
        return header.get() == 0 ? OptionalLong.empty() : OptionalLong.of(header.getLong());
    }

    /** Returns a header whose checksum and format are valid. */
    private static byte[] readHeader(String name, InputStream in) throws IOException {
        ByteBuffer header = ByteBuffer.wrap(readFully(name, in, CHECKED_BYTES + Integer.BYTES));
        if (!Arrays.equals(header.array(), 0, MAGIC.length, MAGIC, 0, MAGIC.length)
                || header.getInt(CHECKED_BYTES) != headerChecksum(header.array())) {
            throw ArchiveException.damaged(name, "its header is invalid");
        }
        int version = header.position(MAGIC.length).getShort();
        if (version != VERSION) {
            throw new ArchiveException("object " + name + " has format " + version
                    + ", which this release cannot read; use the release that wrote it, or a newer one");
        }
        return header.array();
    }

    static Envelope read(String name, InputStream in, @Nullable ArchiveKey key) throws IOException {
        ByteBuffer header = ByteBuffer.wrap(readHeader(name, in));
        header.position(MAGIC.length + Short.BYTES);
        boolean encrypted = header.get() != 0;
        if (encrypted && key == null) {
            throw new ArchiveException("object " + name + " is encrypted; specify the key with --archive-key-file");
        }
        // Accepting an unencrypted object would let anyone with write access to the store forge the content.
        if (!encrypted && key != null) {
            throw new ArchiveException("object " + name + " is not encrypted, although --archive-key-file is set;"
                    + " omit that flag if the object was written without a key");
        }
        if (key == null) {
            return new Envelope(name, header.array(), null);
        }
        ArchiveKey used = key.withId(header.getLong())
                .orElseThrow(() -> new ArchiveException(
                        "object " + name + " is encrypted with a different key; check --archive-key-file"));
        return new Envelope(name, header.array(), used);
    }

    static byte[] readFully(String name, InputStream in, int bytes) throws IOException {
        byte[] read = new byte[bytes];
        if (in.readNBytes(read, 0, bytes) < bytes) {
            throw ArchiveException.damaged(name, "it is truncated");
        }
        return read;
    }

    private static int headerChecksum(byte[] header) {
        CRC32C crc = new CRC32C();
        crc.update(header, 0, CHECKED_BYTES);
        return (int) crc.getValue();
    }

    byte[] header() {
        return header;
    }

    int checksum(long frame, boolean last, byte[] body) {
        CRC32C crc = new CRC32C();
        crc.update(name.getBytes(StandardCharsets.US_ASCII));
        crc.update(header, 0, CHECKED_BYTES);
        crc.update(nonce(frame, last));
        crc.update(body);
        return (int) crc.getValue();
    }

    /** @param mode {@link Cipher#ENCRYPT_MODE} or {@link Cipher#DECRYPT_MODE}; without a key, the body is returned unchanged */
    byte[] crypt(int mode, long frame, boolean last, byte[] body) throws ArchiveException {
        if (key == null) {
            return body;
        }
        if (mode == Cipher.DECRYPT_MODE && body.length < TAG_BITS / Byte.SIZE) {
            throw altered(frame);
        }
        try {
            Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding");
            cipher.init(mode, key, new GCMParameterSpec(TAG_BITS, nonce(frame, last)));
            return cipher.doFinal(body);
        } catch (AEADBadTagException forged) {
            throw altered(frame);
        } catch (GeneralSecurityException impossible) {
            throw new IllegalStateException("every Java platform has AES-GCM", impossible);
        }
    }

    private ArchiveException altered(long frame) {
        return ArchiveException.damaged(name, "frame " + frame + " fails authentication, so it was altered");
    }

    private static byte[] nonce(long frame, boolean last) {
        return ByteBuffer.allocate(NONCE_BYTES)
                .putLong(frame)
                .putInt(last ? 1 : 0)
                .array();
    }
}
