package io.kvorum.transport.grpc.http2;

import com.google.protobuf.CodedOutputStream;
import io.kvorum.api.answer.Answer;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.Unpooled;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;

/** Encoded messages that cannot be sent immediately. Event loop only, except for {@link #encode}. */
final class OutgoingMessages {
    /** A message up to this size is encoded into a single array. */
    private static final int SHORT_BYTES = 16 * 1024;

    private static final int PIECE_BYTES = 256 * 1024;

    private final Deque<ByteBuf> pieces = new ArrayDeque<>(4);

    /** Encodes a message and its prefix into one or more buffers. Any thread. */
    static List<ByteBuf> encode(Answer<?> answer, int length, ByteBufAllocator allocator) {
        if (length <= SHORT_BYTES) {
            byte[] whole = new byte[FrameOutput.MESSAGE_HEAD_BYTES + length];
            whole[1] = (byte) (length >> 24);
            whole[2] = (byte) (length >> 16);
            whole[3] = (byte) (length >> 8);
            whole[4] = (byte) length;
            FrameOutput.write(answer, whole, FrameOutput.MESSAGE_HEAD_BYTES, length);
            return List.of(Unpooled.wrappedBuffer(whole));
        }
        Pieces pieces = new Pieces(allocator, length);
        try {
            CodedOutputStream out = CodedOutputStream.newInstance(pieces, SHORT_BYTES);
            answer.encodeTo(out);
            out.flush();
        } catch (IOException wrongSize) {
            throw new UncheckedIOException("the encoded response does not have its declared size", wrongSize);
        }
        return pieces.all();
    }

    /** Direct buffers unless direct memory is scarce, so that a large response is copied only once. */
    private static final class Pieces extends OutputStream {
        private final ByteBufAllocator allocator;
        private final Deque<ByteBuf> filled = new ArrayDeque<>();
        private int missing;

        Pieces(ByteBufAllocator allocator, int length) {
            this.allocator = allocator;
            this.missing = FrameOutput.MESSAGE_HEAD_BYTES + length;
            next().writeByte(0).writeInt(length);
            missing -= FrameOutput.MESSAGE_HEAD_BYTES;
        }

        private ByteBuf next() {
            int size = Math.min(missing, PIECE_BYTES);
            ByteBuf piece = allocator.buffer(size, size);
            filled.add(piece);
            return piece;
        }

        @Override
        public void write(int unit) {
            write(new byte[] {(byte) unit}, 0, 1);
        }

        @Override
        public void write(byte[] bytes, int from, int length) {
            for (int at = from; at < from + length; ) {
                ByteBuf piece = filled.getLast();
                if (!piece.isWritable()) {
                    piece = next();
                }
                int count = Math.min(piece.writableBytes(), from + length - at);
                piece.writeBytes(bytes, at, count);
                at += count;
                missing -= count;
            }
        }

        List<ByteBuf> all() {
            return List.copyOf(filled);
        }
    }

    void add(List<ByteBuf> message) {
        pieces.addAll(message);
    }

    boolean isEmpty() {
        return pieces.isEmpty();
    }

    /** Takes at most this many bytes from the first buffer. */
    ByteBuf take(int most) {
        ByteBuf first = pieces.element();
        if (first.readableBytes() <= most) {
            return pieces.remove();
        }
        return first.readRetainedSlice(most);
    }

    void drop() {
        pieces.forEach(ByteBuf::release);
        pieces.clear();
    }
}
