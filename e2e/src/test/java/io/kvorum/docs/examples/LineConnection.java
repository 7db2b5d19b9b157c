package io.kvorum.docs.examples;

// region page
import io.kvorum.api.ClientStream;
import io.kvorum.api.Sink;
import io.kvorum.api.error.ErrorCode;
import io.kvorum.api.error.KvorumException;
import io.kvorum.api.rpc.Services;
import io.kvorum.spi.client.ClientCall;
import io.kvorum.spi.client.ClientTransportContext;
import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;

/**
 * One connection with two threads: one reads, the other writes, so that neither a call nor a slow client holds up anybody else. A line is
 * handled when the one before has its answer. The end of the client's input is the end of the connection.
 */
final class LineConnection {
    private final Socket socket;
    private final ClientTransportContext context;
    private final Semaphore turn = new Semaphore(1, true);
    private final Semaphore demand = new Semaphore(0);
    private final ClientCall streams;
    private final LineCommands commands;
    private ClientCall call;

    /** Writes at most one answer and one element of each stream; what comes after the end is dropped. */
    private final ThreadPoolExecutor writer = new ThreadPoolExecutor(
            0,
            1,
            1,
            TimeUnit.MINUTES,
            new LinkedBlockingQueue<>(),
            task -> LineTransport.thread("line-writer", task),
            new ThreadPoolExecutor.DiscardPolicy());

    LineConnection(Socket socket, Services services, ClientTransportContext context) {
        this.socket = socket;
        this.context = context;
        this.streams = newCall();
        this.call = streams;
        this.commands = new LineCommands(services, streams, this);
    }

    private ClientCall newCall() {
        String client = socket.getInetAddress().getHostAddress() + ":" + socket.getPort();
        return new ClientCall(context.runtime().clientMemory(), client, Runnable::run);
    }

    /** Returns when the connection has ended. */
    void run() {
        try {
            InputStream in = new BufferedInputStream(socket.getInputStream());
            for (String line = readLine(in); line != null; line = readLine(in)) {
                turn.acquire();
                if (!socket.isClosed()) {
                    handle(line);
                }
            }
        } catch (IOException gone) {
            // The client went away, or this side has closed.
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        } finally {
            close();
            call.cancel(); // CLI-2
            streams.cancel();
            commands.close();
            writer.shutdown();
        }
    }

    /** Null at the end of the input, and for a line that is too long: its client is disconnected (CLI-11). */
    private String readLine(InputStream in) throws IOException {
        int most = context.requestBytesMax() + ClientTransportContext.MESSAGE_OVERHEAD;
        ByteArrayOutputStream line = new ByteArrayOutputStream();
        for (int next = in.read(); next != '\n'; next = in.read()) {
            if (next < 0 || line.size() == most) {
                return null;
            }
            line.write(next);
        }
        return line.toString(StandardCharsets.UTF_8);
    }

    private void handle(String line) {
        call = newCall();
        if (call.memory().take(line.length())) {
            commands.handle(call, line.split(" "));
        } else {
            answer(call, error(ErrorCode.TOO_MANY_REQUESTS.exception()));
        }
    }

    /** CLI-1: the one form of errors. */
    static String error(KvorumException failure) {
        return "error " + failure.status().number() + " " + failure.text();
    }

    /** Any thread, which does not wait for the client (CLI-5). */
    void answer(ClientCall answered, String line) {
        answered.memory().leave(line.length());
        writer.execute(() -> {
            write(line);
            answered.end(); // CLI-12
            turn.release();
        });
    }

    private void write(String line) {
        try {
            socket.getOutputStream().write((line + "\n").getBytes(StandardCharsets.UTF_8));
        } catch (IOException gone) {
            close();
        }
    }

    /** A stream with one element on its way at a time: when it has left, the next one is taken (CLI-3). */
    <T> Sink<T> sink(Function<T, String> form) {
        return new Sink<>() {
            private final AtomicBoolean busy = new AtomicBoolean();
            private volatile Runnable signal = () -> {};

            @Override
            public boolean offer(T element) {
                if (socket.isClosed() || busy.getAndSet(true)) {
                    return false;
                }
                writer.execute(() -> {
                    String lines = form.apply(element);
                    if (!lines.isEmpty()) {
                        write(lines);
                    }
                    busy.set(false);
                    signal.run();
                });
                return true;
            }

            @Override
            public boolean isReady() {
                return !busy.get();
            }

            @Override
            public void onReady(Runnable newSignal) {
                signal = newSignal;
            }

            @Override
            public void complete() {}

            @Override
            public void fail(KvorumException failure) {
                writer.execute(() -> write(error(failure)));
            }
        };
    }

    /** Blocks the reading thread, and with it the client, until the stream wants a request (CLI-13). */
    void awaitDemand(ClientStream<?> stream) {
        while (!stream.hasDemand() && !socket.isClosed()) {
            demand.acquireUninterruptibly();
        }
    }

    void signalDemand() {
        demand.release();
    }

    /** Waits for the call under way, up to a reading of the node's clock (CLI-8). */
    void drain(long end) {
        try {
            turn.tryAcquire(end - context.runtime().clock().nanoseconds(), TimeUnit.NANOSECONDS);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
        close();
    }

    /** Any thread; the reading one does the rest. */
    void close() {
        try {
            socket.close();
            turn.release();
            demand.release();
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }
}
// endregion
