package io.kvorum.e2e.client.recipe;

import io.kvorum.testing.Await;
import io.kvorum.testing.TcpProxy;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;

/** A TCP proxy on the loopback address that can stop forwarding, or lose the response to a request that the server has applied. */
final class LossyProxy implements AutoCloseable {
    private final TcpProxy proxy;
    private final AtomicBoolean dropped = new AtomicBoolean();
    private volatile Optional<Trigger> trigger = Optional.empty();

    private volatile CompletableFuture<Void> forwarding = CompletableFuture.completedFuture(null);

    private record Trigger(String text, BooleanSupplier applied) {}

    LossyProxy(String endpoint) {
        int target = URI.create(endpoint).getPort();
        proxy = new TcpProxy(0, connection -> {
            AtomicBoolean muted = new AtomicBoolean();
            connection.relay(
                    target,
                    (from, to) -> forwardRequests(from, to, muted),
                    (from, to) -> forwardResponses(from, to, muted));
        });
    }

    String endpoint() {
        return "http://127.0.0.1:" + proxy.port();
    }

    /** The first request that contains the text gets no response. Its connection is closed once the request has been applied. */
    void dropResponseTo(String text, BooleanSupplier applied) {
        trigger = Optional.of(new Trigger(text, applied));
    }

    /** Holds back all bytes, and leaves the connections open. */
    void pause() {
        forwarding = new CompletableFuture<>();
    }

    void resume() {
        forwarding.complete(null);
    }

    /** Closes the connections, and with them loses the bytes that are held back. */
    void disconnect() {
        proxy.connections().forEach(TcpProxy.Connection::close);
    }

    boolean hasDropped() {
        return dropped.get();
    }

    private void forwardRequests(InputStream from, OutputStream to, AtomicBoolean muted) throws IOException {
        byte[] buffer = new byte[1 << 16];
        for (int length; (length = from.read(buffer)) > 0; ) {
            forwarding.join();
            String text = new String(buffer, 0, length, StandardCharsets.ISO_8859_1);
            Optional<Trigger> hit =
                    trigger.filter(armed -> text.contains(armed.text()) && dropped.compareAndSet(false, true));
            muted.set(hit.isPresent());
            to.write(buffer, 0, length);
            if (hit.isPresent()) {
                Await.until(() -> "the write to be applied", hit.get().applied());
                return;
            }
        }
    }

    private void forwardResponses(InputStream from, OutputStream to, AtomicBoolean muted) throws IOException {
        byte[] buffer = new byte[1 << 16];
        for (int length; (length = from.read(buffer)) > 0; ) {
            forwarding.join();
            if (!muted.get()) {
                to.write(buffer, 0, length);
            }
        }
    }

    @Override
    public void close() {
        proxy.close();
        resume();
    }
}
