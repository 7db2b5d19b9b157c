package io.kvorum.archive.format;

import java.io.DataOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Arrays;
import javax.crypto.Cipher;
import net.jpountz.lz4.LZ4Compressor;
import net.jpountz.lz4.LZ4Factory;

/** Compresses, encrypts and checksums the content of an object. */
final class FrameOutput extends OutputStream {
    private final LZ4Compressor compressor = LZ4Factory.safeInstance().fastCompressor();
    private final Envelope envelope;
    private final DataOutputStream out;
    private byte[] content = new byte[4096];
    private int length;
    private long frame;

    FrameOutput(Envelope envelope, OutputStream out) throws IOException {
        this.envelope = envelope;
        this.out = new DataOutputStream(out);
        out.write(envelope.header());
    }

    @Override
    public void write(int value) throws IOException {
        makeRoom();
        content[length++] = (byte) value;
    }

    @Override
    public void write(byte[] bytes, int offset, int count) throws IOException {
        int done = 0;
        while (done < count) {
            makeRoom();
            int step = Math.min(count - done, content.length - length);
            System.arraycopy(bytes, offset + done, content, length, step);
            length += step;
            done += step;
        }
    }

    private void makeRoom() throws IOException {
        if (length == Envelope.FRAME_BYTES) {
            writeFrame(false);
        } else if (length == content.length) {
            content = Arrays.copyOf(content, Envelope.FRAME_BYTES);
        }
    }

    /** Writes the last frame, without which the object counts as truncated. */
    void finish() throws IOException {
        writeFrame(true);
    }

    private void writeFrame(boolean last) throws IOException {
        byte[] body = envelope.crypt(Cipher.ENCRYPT_MODE, frame, last, compressor.compress(content, 0, length));
        out.writeInt(body.length | (last ? Envelope.LAST : 0));
        out.write(body);
        out.writeInt(envelope.checksum(frame, last, body));
        frame++;
        length = 0;
    }
}
