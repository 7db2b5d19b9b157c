package io.kvorum.client.http2;

import io.kvorum.api.error.Retry;
import io.kvorum.api.error.StatusCode;
import io.kvorum.client.error.EtcdException;
import java.io.InputStream;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * One call on a connection. Unread data is limited by the flow-control window, which reopens as the caller reads. One thread reads; another
 * may close the stream.
 */
public final class Http2Stream implements AutoCloseable {
    /** Bytes that a server may send before the caller has read any. */
    static final int WINDOW = 1 << 20;

    /** The size of a message's prefix: the compression flag and the length. */
    private static final int PREFIX = 5;

    final int id;

    /** The deadline that the server was given for the whole call. */
    final Deadline callDeadline;

    private final Http2Connection connection;
    private final StreamTable streams;

    /** The threads that wait to read or to send. */
    private final List<Thread> parked = new CopyOnWriteArrayList<>();

    private volatile @Nullable Runnable listener;

    // Guarded by streams
    /** The send window minus the connection's initial window, so that a change of that setting touches no stream. */
    long windowChange;

    /** Whether the response was malformed or not gRPC; the server may still be sending it. */
    private boolean rejected;

    /** The error code of RST_STREAM, if the client has to send one. */
    int resetCode = Frames.CANCEL;

    boolean resetByServer;

    /** Whether the client has sent END_STREAM. */
    boolean requestsEnded;

    /** Whether the server may have received a complete request. */
    boolean asked;

    private byte[] received = new byte[256];
    private int start;
    private int end;
    private int taken;
    private int unread;
    private long contentBytes;
    private @Nullable Map<String, String> initialHeaders;
    private Map<String, String> lastHeaders = Map.of();
    private boolean ended;
    private @Nullable EtcdException failure;

    // Used only by the thread that calls next(): the part of the current message that has arrived
    private byte[] message = new byte[PREFIX];
    private int filled;
    private int length = -1;

    Http2Stream(int id, Deadline callDeadline, Http2Connection connection, StreamTable streams) {
        this.id = id;
        this.callDeadline = callDeadline;
        this.connection = connection;
        this.streams = streams;
    }

    /** The caller must hold the table's lock. */
    boolean isFinished() {
        return ended || failure != null;
    }

    /** Whether the server still counts the stream as open, in either direction. The caller must hold the table's lock. */
    boolean needsReset() {
        return !resetByServer && !(ended && requestsEnded) && (failure == null || rejected);
    }

    /** Buffers the content of a DATA frame; false if it exceeds the window. The caller must hold the table's lock. */
    boolean data(byte[] payload, int from, int count, int whole) {
        if (ended) {
            resetCode = ProtocolViolation.STREAM_CLOSED;
        } else if (initialHeaders == null) {
            reject(CallStatus.notGrpc(streams.name, Map.of()));
        }
        if (isFinished()) {
            return true;
        }
        unread += whole;
        if (unread > WINDOW) {
            return false;
        }
        if (end + count > received.length) {
            byte[] target = end - start + count > received.length / 2
                    ? new byte[Math.max(2 * received.length, end - start + count)]
                    : received;
            System.arraycopy(received, start, target, 0, end - start);
            end -= start;
            start = 0;
            received = target;
        }
        System.arraycopy(payload, from, received, end, count);
        end += count;
        contentBytes += count;
        taken += whole - count;
        return true;
    }

    /** The caller must hold the table's lock. */
    void headers(Map<String, String> headers, boolean endStream) {
        if (ended) {
            resetCode = ProtocolViolation.STREAM_CLOSED;
            return;
        }
        boolean trailers = initialHeaders != null;
        if (trailers || !CallStatus.isInformational(headers)) {
            lastHeaders = headers;
            if (!trailers) {
                initialHeaders = headers;
                if (!CallStatus.isGrpc(headers)) {
                    reject(CallStatus.notGrpc(streams.name, headers));
                }
            }
        }
        String problem = FieldSyntax.problem(headers, trailers, endStream);
        if (problem != null) {
            rejectAsMalformed(problem);
        }
    }

    private void rejectAsMalformed(String problem) {
        if (!isFinished()) {
            resetCode = ProtocolViolation.PROTOCOL_ERROR;
            String text = streams.name + " sent a malformed response: " + problem + "; check any proxy at this address";
            reject(new EtcdException(StatusCode.INTERNAL, text, Retry.UNKNOWN_OUTCOME, null));
        }
    }

    private void reject(EtcdException reason) {
        if (!isFinished()) {
            rejected = true;
            fail(reason);
        }
    }

    /** Tells the stream's users that data has arrived, the call has ended, or a send can continue. */
    void wake() {
        for (Thread thread : parked) {
            LockSupport.unpark(thread);
        }
        Runnable present = listener;
        if (present != null) {
            present.run();
        }
    }

    /** Replaces the listener for later {@linkplain #wake changes}. It may run under the connection's lock, and must not block. */
    public void onChange(Runnable next) {
        listener = next;
    }

    /** Records that the server has ended the stream. The caller must hold the table's lock. */
    void end() {
        String announced = initialHeaders == null ? null : initialHeaders.get("content-length");
        if (announced != null && !announced.matches("0*" + contentBytes)) {
            rejectAsMalformed("its length differs from its content-length");
        }
        ended = true;
    }

    /** The caller must hold the table's lock. */
    void fail(StatusCode status, String reason, boolean unprocessed, @Nullable Throwable cause) {
        if (!isFinished()) {
            fail(new EtcdException(status, reason, unprocessed || !asked ? Retry.SAFE : Retry.UNKNOWN_OUTCOME, cause));
        }
    }

    /** The caller must hold the table's lock. */
    void fail(EtcdException reason) {
        if (!isFinished()) {
            failure = reason;
            wake();
        }
    }

    /** Adds gRPC's prefix to a message. */
    public static byte[] framed(byte[] content) {
        byte[] framed = new byte[PREFIX + content.length];
        System.arraycopy(Frames.bytes(content.length), 0, framed, 1, 4);
        System.arraycopy(content, 0, framed, PREFIX, content.length);
        return framed;
    }

    /** Sends as much of a {@link #framed} message as flow control allows. Returns where to resume: at its end if the call has ended. */
    public int trySend(byte[] framed, int from, boolean lastOne) {
        int at = from;
        for (int count = 1; count > 0 && at < framed.length; ) {
            count = connection.write(this, framed, at, lastOne);
            at = count < 0 ? framed.length : at + count;
        }
        return at;
    }

    /** Sends a message. Blocks while the flow-control window is exhausted. */
    public void send(byte[] content, boolean lastOne, Deadline deadline) {
        byte[] framed = framed(content);
        parked.add(Thread.currentThread());
        try {
            for (int at = trySend(framed, 0, lastOne); at < framed.length; at = trySend(framed, at, lastOne)) {
                deadline.parkOrThrow();
            }
        } catch (EtcdException abandoned) {
            streams.stopWaiting(this);
            throw abandoned;
        } finally {
            parked.remove(Thread.currentThread());
        }
    }

    /**
     * Returns the next message. After a timeout, the next invocation resumes where this one stopped.
     *
     * @return null if the server has ended the call without an error
     */
    public byte @Nullable [] next(Deadline deadline, int largest) {
        while (filled < message.length) {
            if (!fill(deadline, largest)) {
                return null;
            }
        }
        byte[] whole = message;
        message = new byte[PREFIX];
        filled = 0;
        length = -1;
        return whole;
    }

    /** Collects what has arrived of the next message, without blocking. True if {@link #next} would not block. */
    public boolean poll(int largest) {
        while (filled < message.length && isReadable()) {
            if (!fill(Deadline.NEVER, largest)) {
                return true;
            }
        }
        return filled == message.length;
    }

    /** Like {@link #poll}, but true only if the server has also ended the call. */
    public boolean pollToEnd(int largest) {
        return poll(largest) && !streams.isReceiving(this);
    }

    /** Adds to the current message; false if the server has ended the call without an error. */
    private boolean fill(Deadline deadline, int largest) {
        int count = take(message, filled, message.length - filled, deadline);
        if (count < 0) {
            checkEnd(filled > 0 || length >= 0);
            return false;
        }
        filled += count;
        if (length < 0 && filled == PREFIX) {
            length = length(message, largest);
            message = new byte[Math.min(length, WINDOW)];
            filled = 0;
        } else if (length >= 0 && filled == message.length && filled < length) {
            // The buffer grows with the received data, not with the announced length.
            message = Arrays.copyOf(message, (int) Math.min(length, 2L * filled));
        }
        return true;
    }

    /**
     * Returns the next message as an input stream, so that a large message is not held in memory twice. Read it to its end before any
     * further message. The call is unusable after a timeout.
     *
     * @return null if the server has ended the call without an error
     */
    public @Nullable Body nextBody(Deadline deadline, int largest) {
        byte[] prefix = new byte[PREFIX];
        for (int at = 0; at < PREFIX; ) {
            int count = take(prefix, at, PREFIX - at, deadline);
            if (count < 0) {
                checkEnd(at > 0);
                return null;
            }
            at += count;
        }
        return new Body(length(prefix, largest), deadline);
    }

    /** The bytes of one message. Reading throws {@link EtcdException} if the call fails. */
    public final class Body extends InputStream {
        private final Deadline deadline;
        private int remaining;

        private Body(int length, Deadline deadline) {
            this.remaining = length;
            this.deadline = deadline;
        }

        /** Announced bytes not read yet; they need not have arrived. */
        public int remaining() {
            return remaining;
        }

        @Override
        public int read() {
            byte[] one = new byte[1];
            return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
        }

        @Override
        public int read(byte[] target, int from, int most) {
            if (most == 0 || remaining == 0) {
                return most == 0 ? 0 : -1;
            }
            int count = take(target, from, Math.min(most, remaining), deadline);
            if (count < 0) {
                checkEnd(true);
            }
            remaining -= count;
            return count;
        }
    }

    /** Waits until {@link #isReadable}. */
    void awaitResponse(Deadline deadline) {
        if (!isReadable()) {
            parked.add(Thread.currentThread());
            try {
                while (!isReadable()) {
                    deadline.parkOrThrow();
                }
            } finally {
                parked.remove(Thread.currentThread());
            }
        }
    }

    /** Whether response data is waiting to be read, or the call has ended. */
    public boolean isReadable() {
        synchronized (streams) {
            return start != end || isFinished();
        }
    }

    /** Whether response data is waiting to be read. */
    public boolean hasData() {
        synchronized (streams) {
            return start != end;
        }
    }

    private void checkEnd(boolean withinMessage) {
        throwError();
        if (withinMessage) {
            throw new EtcdException(
                    StatusCode.INTERNAL, streams.name + " sent a truncated message", Retry.UNKNOWN_OUTCOME, null);
        }
    }

    private int length(byte[] prefix, int largest) {
        int announced = Frames.number(prefix, 1);
        if (prefix[0] != 0) {
            throw new EtcdException(
                    StatusCode.INTERNAL,
                    streams.name + " sent a compressed message, which this client does not support",
                    Retry.UNKNOWN_OUTCOME,
                    null);
        }
        if (announced < 0 || announced > largest) {
            String text = "grpc: received message larger than max (" + Integer.toUnsignedString(announced) + " vs. "
                    + largest + ")";
            throw new EtcdException(StatusCode.RESOURCE_EXHAUSTED, text, Retry.UNKNOWN_OUTCOME, null);
        }
        return announced;
    }

    /** Waits for data and copies up to {@code most} bytes. Returns the number of bytes copied, or -1 at the end of the stream. */
    private int take(byte[] target, int from, int most, Deadline deadline) {
        int count;
        boolean windowDue;
        awaitResponse(deadline);
        synchronized (streams) {
            if (start == end) {
                return -1;
            }
            count = Math.min(end - start, most);
            System.arraycopy(received, start, target, from, count);
            start += count;
            taken += count;
            windowDue = taken > WINDOW / 2;
        }
        if (windowDue) {
            returnWindow();
        }
        return count;
    }

    /** Lets the server send more, once half of the window has been consumed. */
    void returnWindow() {
        int increment;
        synchronized (streams) {
            if (taken <= WINDOW / 2 || isFinished()) {
                return;
            }
            increment = taken;
            unread -= taken;
            taken = 0;
        }
        connection.returnWindow(this, increment);
    }

    private void throwError() {
        synchronized (streams) {
            if (failure != null) {
                // A new exception, so that the stack trace shows the caller.
                throw new EtcdException(failure.status(), failure.text(), failure.retry(), failure);
            }
            CallStatus.check(streams.name, lastHeaders);
        }
    }

    /** A header that came before the first message; null if there is none. */
    public @Nullable String header(String name) {
        synchronized (streams) {
            return initialHeaders == null ? null : initialHeaders.get(name);
        }
    }

    /** Marks the connection as unresponsive, so that later calls use a new one. */
    public void distrust() {
        connection.leave(Integer.MAX_VALUE, "");
    }

    /** Releases the stream, and resets it if the call is still in progress. */
    @Override
    public void close() {
        connection.forget(this);
    }
}
