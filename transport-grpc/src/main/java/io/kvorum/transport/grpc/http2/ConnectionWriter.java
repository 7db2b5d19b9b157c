package io.kvorum.transport.grpc.http2;

import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelFutureListener;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * What leaves by one connection: it gathers the answers of a batch, keeps to the client's window, and lets streams take turns if that is
 * small. On the event loop, but for {@link #later}.
 */
final class ConnectionWriter {
    /** So much leaves before the batch is over. */
    private static final int GATHERED_BYTES = 64 * 1024;

    private final Channel channel;
    private final PingRules pings;
    private final FrameOutput output;

    /** Streams with messages that wait for the connection, in turn. */
    private final Set<ServedStream> waiting = new LinkedHashSet<>();

    private final Queue<Runnable> tasks = new ConcurrentLinkedQueue<>();
    private final AtomicBoolean tasksAnnounced = new AtomicBoolean();
    private final Runnable runTasks = this::runTasks;
    private final Runnable flushAnnounced = this::flush;

    /** Calls whose end was written and has not left. */
    private List<ServedStream> ended = new ArrayList<>(4);

    private long window = Frames.USUAL_WINDOW;
    private boolean answered;
    private boolean announced;
    private boolean batch;
    private boolean resuming;

    ConnectionWriter(Channel channel, PingRules pings) {
        this.channel = channel;
        this.pings = pings;
        this.output = new FrameOutput(channel);
    }

    FrameOutput output() {
        return output;
    }

    /** Something was written; it leaves with the batch. */
    void written() {
        if (output.size() > GATHERED_BYTES) {
            flush();
        } else if (!batch && !announced) {
            announced = true;
            channel.eventLoop().execute(flushAnnounced);
        }
    }

    /** Part of an answer was written; when it leaves, the client's pings are forgotten. */
    void answered() {
        answered = true;
        written();
    }

    /** What is written from now on leaves with {@link #endBatch}. */
    void beginBatch() {
        batch = true;
    }

    void endBatch() {
        batch = false;
        flush();
    }

    void flush() {
        announced = false;
        if (!output.isDirty()) {
            return;
        }
        ChannelFuture sent = output.flush();
        if (answered) {
            answered = false;
            pings.forget();
        }
        if (ended.isEmpty()) {
            return;
        }
        List<ServedStream> left = ended;
        // Another list, as the end of a call frees memory, which may let further calls end.
        ended = new ArrayList<>(4);
        if (sent.isDone()) {
            left.forEach(ServedStream::complete);
        } else {
            sent.addListener(done -> left.forEach(ServedStream::complete));
        }
    }

    /** The end of a call was written. */
    void ended(ServedStream stream) {
        ended.add(stream);
    }

    /** Does something on the event loop, with all else that comes until then. Any thread. */
    void later(Runnable task) {
        tasks.add(task);
        if (tasksAnnounced.compareAndSet(false, true)) {
            channel.eventLoop().execute(runTasks);
        }
    }

    private void runTasks() {
        tasksAnnounced.set(false);
        beginBatch();
        try {
            for (Runnable task = tasks.poll(); task != null; task = tasks.poll()) {
                task.run();
            }
        } finally {
            endBatch();
        }
    }

    /** Whether so many bytes may leave now; takes them from the client's window if so. */
    boolean takeWindow(int bytes) {
        // While a waiting frame is sent, its bytes are not yet taken from the window.
        if (resuming || bytes > window || !channel.isWritable()) {
            return false;
        }
        window -= bytes;
        return true;
    }

    /** The client takes more; false if this is more than can be. */
    boolean widen(int gain) {
        window += gain;
        resume();
        return window <= Integer.MAX_VALUE;
    }

    /** A stream has messages that could not leave at once. */
    void queue(ServedStream stream) {
        waiting.add(stream);
        resume();
    }

    /** A call is over. It leaves the queue now, as its turn never comes if the client's window stays closed. */
    void forget(ServedStream stream) {
        if (!waiting.isEmpty()) {
            waiting.remove(stream);
        }
    }

    /** Sends what waits, a frame of each stream in turn, as long as the client and its socket take it. */
    void resume() {
        if (resuming) {
            return;
        }
        resuming = true;
        try {
            while (window > 0 && !waiting.isEmpty() && channel.isWritable()) {
                ServedStream next = waiting.iterator().next();
                waiting.remove(next);
                int sent = next.sendFrame((int) Math.min(window, Frames.USUAL_FRAME));
                window -= sent;
                if (next.canSend()) {
                    waiting.add(next);
                }
            }
        } finally {
            resuming = false;
        }
    }

    /** Sends the rest and closes the connection. */
    void close() {
        output.flush().addListener(ChannelFutureListener.CLOSE);
    }

    /** The connection is there no more, and nothing will leave. */
    void gone() {
        ended.forEach(ServedStream::complete);
        ended.clear();
        waiting.clear();
    }
}
