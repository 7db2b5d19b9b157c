package io.kvorum.client.http2;

import java.io.BufferedInputStream;
import java.io.Closeable;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.Socket;
import java.time.Duration;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * One connection over which many calls go at once. A thread of its own reads; callers write. Locks are taken in this order: that of
 * the output, then that of {@link StreamTable}.
 */
public final class Http2Connection implements AutoCloseable {
    /** Of the whole connection, in addition to the usual one: each stream has its own bound. */
    private static final int WINDOW_GAIN = Integer.MAX_VALUE - Frames.USUAL_WINDOW;

    private final Socket socket;
    private final Closeable wire;
    private final String name;
    private final String authority;
    private final boolean secure;
    private final FrameOutput out;
    private final FrameReader reader;
    private final StreamTable streams;
    private final Thread thread;

    /** When the other side was heard last, and when it was pinged; {@link System#nanoTime}. */
    private volatile long heard = System.nanoTime();

    private volatile long pinged;

    /**
     * Greets the server, and waits until it has greeted, too: what it has not, has heard of no call.
     *
     * @param socket connected; its timeout bounds the greeting
     * @param wire the same, or what is below its TLS
     * @param name for messages
     */
    public Http2Connection(Socket socket, Closeable wire, String name, String authority, boolean secure)
            throws IOException {
        this.socket = socket;
        this.wire = wire;
        this.name = name;
        this.authority = authority;
        this.secure = secure;
        this.streams = new StreamTable(name);
        out = new FrameOutput(socket.getOutputStream());
        // No table of headers, no calls by the server, and windows for streams.
        byte[] settings = {
            0, Frames.HEADER_TABLE_SIZE, 0, 0, 0, 0,
            0, Frames.ENABLE_PUSH, 0, 0, 0, 0,
            0, Frames.INITIAL_WINDOW_SIZE, 0, (byte) (Http2Stream.WINDOW >> 16), 0, 0
        };
        out.greet(settings, WINDOW_GAIN);
        reader = new FrameReader(
                new DataInputStream(new BufferedInputStream(socket.getInputStream(), 1 << 16)), new Listener());
        reader.greeting();
        socket.setSoTimeout(0);
        thread = new Reading("etcd-client " + name);
        thread.setDaemon(true);
        thread.start();
    }

    /** A class, and no lambda, as elsewhere on the way of a first call: the first lambda of a process costs more than a connection. */
    private final class Reading extends Thread {
        Reading(String name) {
            super(name);
        }

        @Override
        public void run() {
            read();
        }
    }

    private void read() {
        try {
            while (true) {
                reader.next();
                heard = System.nanoTime();
            }
        } catch (IOException | RuntimeException lost) {
            lost(lost);
        } finally {
            fail("the connection to " + name + " was lost", null); // nobody waits for a thread that is gone
        }
    }

    /** Begins a call, unless its time is over: a server would execute a request whose caller no longer waits. */
    public Http2Stream open(String method, Map<String, String> metadata, Deadline deadline) {
        if (deadline.passed()) {
            throw Deadline.exceeded(null);
        }
        HeaderBlock headers = HeaderBlock.ofCall(secure, authority, method);
        String timeout = deadline.header();
        if (!timeout.isEmpty()) {
            headers.add("grpc-timeout", timeout);
        }
        for (Map.Entry<String, String> header : metadata.entrySet()) {
            headers.add(header.getKey(), header.getValue());
        }
        byte[] block = headers.toByteArray();
        Http2Stream stream = begin(block);
        while (stream == null) {
            streams.awaitPlace(deadline);
            stream = begin(block);
        }
        return stream;
    }

    /** The order of numbers is that in which streams begin, so both happen in one write. */
    private @Nullable Http2Stream begin(byte[] block) {
        Http2Stream stream = null;
        try {
            out.begin();
            try {
                if (streams.idle()) {
                    heard = System.nanoTime(); // silence counts while somebody waits
                }
                stream = streams.register(this);
                if (stream != null) {
                    writeHeaders(stream.id, block);
                }
            } finally {
                out.end();
            }
        } catch (IOException lost) {
            lost(lost);
        }
        return stream;
    }

    private void writeHeaders(int id, byte[] block) throws IOException {
        int at = 0;
        do {
            int count = Math.min(block.length - at, Frames.USUAL_FRAME);
            int flags = at + count == block.length ? Frames.END_HEADERS : 0;
            out.frame(at == 0 ? Frames.HEADERS : Frames.CONTINUATION, flags, id, block, at, count);
            at += count;
        } while (at < block.length);
    }

    /** Sends data as fast as flow control allows. Returns early if the stream has ended. */
    void send(Http2Stream stream, byte[] data, boolean last, Deadline deadline) {
        int at = write(stream, data, 0, last);
        while (at < data.length && streams.awaitWindow(stream, deadline)) {
            at += write(stream, data, at, last);
        }
    }

    /**
     * Writes one DATA frame if the windows allow it, and flushes. The window is taken under the output lock, so that no SETTINGS
     * acknowledgement comes between that and the frame.
     *
     * @return the bytes written
     */
    private int write(Http2Stream stream, byte[] data, int from, boolean last) {
        int count = 0;
        try {
            out.begin();
            try {
                count = streams.claim(stream, data.length - from);
                if (count > 0) {
                    int flags = last && from + count == data.length ? Frames.END_STREAM : 0;
                    out.frame(Frames.DATA, flags, stream.id, data, from, count);
                }
                out.flush();
            } finally {
                out.end();
            }
        } catch (IOException lost) {
            lost(lost);
        }
        return count;
    }

    private void lost(Exception reason) {
        fail("the connection to " + name + " was lost: " + Failures.reason(reason), reason);
    }

    /** Sends a number about a stream. */
    void control(int type, int stream, int value) {
        try {
            out.control(type, 0, stream, Frames.bytes(value));
        } catch (IOException lost) {
            lost(lost);
        }
    }

    /** Runs on the reader thread. */
    private final class Listener implements FrameListener {
        /** Received bytes not yet returned to the connection's window. */
        private int unreturned;

        @Override
        public void data(int stream, byte[] payload, int from, int count, boolean endStream) throws IOException {
            streams.data(stream, payload, from, count, payload.length, endStream);
            // Each stream has its own window, so one that is read slowly does not block the others.
            unreturned += payload.length;
            if (unreturned > Http2Stream.WINDOW) {
                control(Frames.WINDOW_UPDATE, 0, unreturned);
                unreturned = 0;
            }
        }

        @Override
        public void headers(int stream, Map<String, String> headers, boolean endStream) {
            streams.headers(stream, headers, endStream);
        }

        @Override
        public void reset(int stream, int errorCode) {
            streams.reset(stream, errorCode);
        }

        @Override
        public void settings(Map<Integer, Integer> values) throws IOException {
            out.acknowledgeSettings(new Runnable() {
                @Override
                public void run() {
                    streams.settings(values);
                }
            });
        }

        @Override
        public void ping(byte[] payload) throws IOException {
            out.control(Frames.PING, Frames.ACK, 0, payload);
        }

        @Override
        public void goAway(int lastStream, String debugData) {
            leave(lastStream, debugData.isEmpty() ? "" : ": " + debugData);
        }

        @Override
        public void windowUpdate(int stream, int increment) {
            streams.window(stream, increment);
        }
    }

    /** The server takes no more calls, and has not looked at those behind {@code last}. */
    void leave(int last, String reason) {
        if (streams.leave(last, reason)) {
            closeSocket();
        }
    }

    void forget(Http2Stream stream) {
        if (streams.remove(stream)) {
            control(Frames.RESET, stream.id, Frames.CANCEL);
        }
        if (streams.done()) {
            closeSocket();
        }
    }

    /** Whether calls may begin. */
    public boolean usable() {
        return streams.usable();
    }

    /** Now and then, from another thread: asks a silent server whether it is there while calls wait, and gives up if it is not. */
    public void tend(Duration silence, Duration patience) {
        long now = System.nanoTime();
        boolean waiting = !streams.idle();
        boolean unanswered = pinged != 0 && heard - pinged < 0;
        if (waiting && unanswered && now - pinged > patience.toNanos() || out.stuckFor(patience.toNanos())) {
            fail(name + " did not respond to a keepalive ping", null);
        } else if (waiting && !silence.isZero() && !unanswered && now - heard > silence.toNanos()) {
            pinged = now;
            try {
                out.control(Frames.PING, 0, 0, new byte[8]);
            } catch (IOException lost) {
                lost(lost);
            }
        }
    }

    private void fail(String reason, @Nullable Throwable cause) {
        streams.failAll(reason, cause);
        closeSocket();
    }

    private void closeSocket() {
        try {
            if (out.stuckFor(0)) {
                wire.close(); // TLS would wait for the write to end before it says goodbye
            } else {
                socket.close();
            }
        } catch (IOException closed) {
            // Nothing is left to be saved.
        }
    }

    /** Ends all calls. */
    @Override
    public void close() {
        fail("the client was closed", null);
    }

    /** Whether nothing is left of it. */
    public boolean ended() {
        return !thread.isAlive();
    }

    /** Waits until the reading thread is gone, which a closed socket makes soon. */
    public void join() {
        try {
            thread.join(1_000);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
