package io.kvorum.transport.grpc.http2;

import io.kvorum.transport.grpc.connection.CallArrival;
import java.util.Arrays;

/**
 * Cuts what comes for one call into messages. Most come whole and are read where they lie. For others the memory is taken when their
 * length is known, before they are collected. On the event loop.
 */
final class IncomingMessages {
    private static final byte[] NONE = {};

    /** What is reserved at once for a message that comes in pieces; its length alone is only a promise. */
    private static final int FIRST_BYTES = 64 * 1024;

    private final CallArrival arrival;
    private final Receiver receiver;
    private final byte[] head = new byte[FrameOutput.MESSAGE_HEAD_BYTES];
    private int headLength;
    private byte[] message = NONE;
    private int length;
    private int missing = -1;
    private boolean refused;

    /** Takes a message; the array is only good until the method returns. */
    @FunctionalInterface
    interface Receiver {
        /**
         * Takes the next one.
         *
         * @param form 0 for a message as it is, 1 for one that is compressed
         */
        void receive(int form, byte[] bytes, int from, int length);
    }

    IncomingMessages(CallArrival arrival, Receiver receiver) {
        this.arrival = arrival;
        this.receiver = receiver;
    }

    /** The length of a message that begins here and is whole, or -1. */
    static int wholeLength(byte[] bytes, int from, int available, int lengthMax) {
        if (available < FrameOutput.MESSAGE_HEAD_BYTES) {
            return -1;
        }
        int length = Frames.number(bytes, from + 1);
        return length >= 0 && length <= available - FrameOutput.MESSAGE_HEAD_BYTES && length <= lengthMax ? length : -1;
    }

    /** Reads up to the end of one message, so that the caller can pause between two. Returns the position after the bytes read. */
    int add(byte[] bytes, int from, int end) {
        int at = from;
        while (at < end && !refused) {
            if (missing < 0) {
                int taken = Math.min(head.length - headLength, end - at);
                System.arraycopy(bytes, at, head, headLength, taken);
                headLength += taken;
                at += taken;
                if (headLength < head.length || !begin()) {
                    continue;
                }
            }
            int taken = Math.min(missing, end - at);
            append(bytes, at, taken);
            at += taken;
            if (missing == 0) {
                pass();
                return at;
            }
        }
        return end;
    }

    private boolean begin() {
        long announced = Frames.number(head, 1) & 0xffff_ffffL;
        if (!arrival.admit(announced)) {
            refused = true;
            return false;
        }
        missing = (int) announced;
        length = 0;
        message = new byte[Math.min(missing, FIRST_BYTES)];
        return true;
    }

    private void append(byte[] bytes, int from, int count) {
        if (length + count > message.length) {
            message = Arrays.copyOf(message, Math.min(length + missing, Math.max(length + count, 2 * message.length)));
        }
        System.arraycopy(bytes, from, message, length, count);
        length += count;
        missing -= count;
    }

    private void pass() {
        byte[] whole = message;
        message = NONE;
        missing = -1;
        headLength = 0;
        receiver.receive(head[0], whole, 0, whole.length);
    }

    /** Whether the client has stopped in the middle of a message. */
    boolean isWithinMessage() {
        return !refused && (headLength > 0 || missing >= 0);
    }
}
