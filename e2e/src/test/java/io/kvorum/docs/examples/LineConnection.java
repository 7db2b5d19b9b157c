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
 * A connection with a reader thread and a writer thread, so that neither a call nor a slow client blocks other clients. Each line is
 * handled after the response to the previous one has been sent. The connection closes at the end of the client's input.
 */
final class LineConnection {
    private final Socket socket;
    private final ClientTransportContext context;
    private final Semaphore turn = new Semaphore(1, true);
    private final Semaphore demand = new Semaphore(0);
    private final ClientCall streams;
    private final LineCommands commands;
    private ClientCall call;

    /** Holds at most one response and one element per stream; writes submitted after shutdown are dropped. */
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

    /** Serves the connection until it is closed. */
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
            // The client disconnected, or the server closed the socket.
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

    /** Returns null at the end of the input or if the line is too long, which disconnects the client (CLI-11). */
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

    /** Formats all errors in one place (CLI-1). */
    static String error(KvorumException failure) {
        return "error " + failure.status().number() + " " + failure.text();
    }

    /** May be called from any thread, and does not wait for the client (CLI-5). */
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

    /** Returns a sink that accepts the next element only after the previous one has been written (CLI-3). */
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

    /** Blocks the reader thread, and therefore the client, until the stream has demand (CLI-13). */
    void awaitDemand(ClientStream<?> stream) {
        while (!stream.hasDemand() && !socket.isClosed()) {
            demand.acquireUninterruptibly();
        }
    }

    void signalDemand() {
        demand.release();
    }

    /** Waits for the call in progress until the deadline {@code end} on the runtime's clock, then closes (CLI-8). */
    void drain(long end) {
        try {
            turn.tryAcquire(end - context.runtime().clock().nanoseconds(), TimeUnit.NANOSECONDS);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
        close();
    }

    /** May be called from any thread; the reader thread does the remaining cleanup. */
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
