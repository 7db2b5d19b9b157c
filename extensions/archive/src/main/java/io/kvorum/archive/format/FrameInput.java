package io.kvorum.archive.format;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import javax.crypto.Cipher;
import net.jpountz.lz4.LZ4Exception;
import net.jpountz.lz4.LZ4Factory;

/** Reads the content of an object. Each frame is verified before any of its bytes are returned. */
final class FrameInput extends InputStream {
    private static final int BODY_BYTES_MAX = 2 * Envelope.FRAME_BYTES;
    private static final int LZ4_RATIO_MAX = 255;

    private final String name;
    private final Envelope envelope;
    private final InputStream in;
    private byte[] content = new byte[0];
    private int position;
    private int length;
    private long frame;
    private boolean last;

    /** @param in positioned after the header; closed with this stream */
    FrameInput(String name, Envelope envelope, InputStream in) {
        this.name = name;
        this.envelope = envelope;
        this.in = in;
    }

    @Override
    public int read() throws IOException {
        return fill() ? content[position++] & 0xff : -1;
    }

    @Override
    public int read(byte[] bytes, int offset, int count) throws IOException {
        if (count == 0) {
            return 0;
        }
        if (!fill()) {
            return -1;
        }
        int step = Math.min(count, length - position);
        System.arraycopy(content, position, bytes, offset, step);
        position += step;
        return step;
    }

    private boolean fill() throws IOException {
        while (position == length && !last) {
            readFrame();
        }
        return position < length;
    }

    private void readFrame() throws IOException {
        int word = readInt();
        int bytes = word & ~Envelope.LAST;
        boolean isLast = word != bytes;
        if (bytes > BODY_BYTES_MAX) {
            throw ArchiveException.damaged(name, "frame " + frame + " has an invalid length");
        }
        byte[] body = Envelope.readFully(name, in, bytes);
        if (readInt() != envelope.checksum(frame, isLast, body)) {
            throw ArchiveException.damaged(name, "the checksum of frame " + frame + " is wrong");
        }
        if (isLast && in.read() >= 0) {
            throw ArchiveException.damaged(name, "extra bytes follow its last frame");
        }
        byte[] compressed = envelope.crypt(Cipher.DECRYPT_MODE, frame, isLast, body);
        int capacity = Math.min(Envelope.FRAME_BYTES, LZ4_RATIO_MAX * compressed.length);
        if (content.length < capacity) {
            content = new byte[capacity];
        }
        try {
            length = LZ4Factory.safeInstance().safeDecompressor().decompress(compressed, content);
        } catch (LZ4Exception | IndexOutOfBoundsException invalid) {
            throw ArchiveException.damaged(name, "frame " + frame + " cannot be decompressed");
        }
        position = 0;
        last = isLast;
        frame++;
    }

    private int readInt() throws IOException {
        return ByteBuffer.wrap(Envelope.readFully(name, in, Integer.BYTES)).getInt();
    }

    @Override
    public void close() throws IOException {
        in.close();
    }
}
