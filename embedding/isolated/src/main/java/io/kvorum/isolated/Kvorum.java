package io.kvorum.isolated;

import io.kvorum.client.ClientBuilder;
import io.kvorum.client.EtcdClient;
import io.kvorum.spi.ComponentException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A member inside an application, with its libraries hidden from that application. Thread-safe.
 *
 * <pre>{@code
 * try (Kvorum server = Kvorum.embedded().inMemory().port(0).start()) {
 *     server.client().put("colour", "blue");
 * }
 * }</pre>
 *
 * <p>The methods behave as those of {@code io.kvorum.server.Kvorum} do. The member logs through the application's SLF4J 2; without
 * it, through {@code java.util.logging}, and by default only warnings and errors.
 */
public final class Kvorum implements AutoCloseable {
    private final HiddenObject server;
    private final Consumer<ClientBuilder> clientOptions;
    private final CompletableFuture<String> halted = new CompletableFuture<>();
    private final CompletableFuture<Void> stopped = new CompletableFuture<>();
    private @Nullable EtcdClient client;
    private boolean closed;

    private Kvorum(Object server, Consumer<ClientBuilder> clientOptions) {
        this.server = new HiddenObject(server);
        this.clientOptions = clientOptions;
        forwardHalt();
    }

    /** Reports a halt of the hidden server: at once if it has happened, otherwise when it does. */
    private void forwardHalt() {
        ClassLoader application = Thread.currentThread().getContextClassLoader();
        CompletableFuture<?> hidden = server.get(CompletableFuture.class, "stopped");
        hidden.whenComplete((done, failure) -> {
            if (failure != null) {
                HiddenObject.withContext(
                        application, () -> halt(HiddenObject.visible(Objects.requireNonNull(failure.getCause()))));
            }
        });
    }

    private boolean halt(RuntimeException reason) {
        halted.complete(reason.getMessage());
        return stopped.completeExceptionally(reason);
    }

    /**
     * Completes after {@link #close}. If the member halts before, this fails with a {@link ComponentException} that gives the reason, and
     * the calls of {@link #client} fail with the same message.
     */
    public CompletableFuture<Void> stopped() {
        return stopped.copy();
    }

    /** Returns a builder with the default settings. */
    public static Builder embedded() {
        return new Builder();
    }

    /** The URL for clients, with the real port: {@code http://127.0.0.1:41207}. */
    public String clientEndpoint() {
        return server.get(String.class, "clientEndpoint");
    }

    /**
     * Returns a client that is connected to this member. Every call returns the same client, which {@link #close} closes.
     *
     * @throws IllegalStateException if the server is closed, does not serve gRPC, or requires TLS and has no client options
     */
    public synchronized EtcdClient client() {
        if (closed) {
            throw new IllegalStateException("the embedded server is closed");
        }
        if (client == null) {
            ClientBuilder builder = EtcdClient.to(List.of(server.get(String.class, "grpcEndpoint")));
            clientOptions.accept(builder);
            client = builder.build();
            halted.thenAccept(client::close);
        }
        return client;
    }

    /** Closes the client, then stops the member. Blocks until it has stopped; may be repeated. */
    @Override
    public void close() {
        EtcdClient created;
        synchronized (this) {
            closed = true;
            created = client;
        }
        try {
            // Outside the lock: closing runs the application's callbacks, which may call client().
            if (created != null) {
                created.close();
            }
        } finally {
            Unloading.onOwnThread("kvorum-close", () -> {
                server.run("close");
                Unloading.releaseChronicle();
                return server;
            });
            forwardHalt(); // The halting thread may not have got that far.
            stopped.complete(null);
        }
    }

    /** Configures a member. Not thread-safe; each {@link #start()} starts another member. */
    public static final class Builder {
        private final HiddenObject builder = HiddenObject.create("io.kvorum.server.Kvorum", "embedded");
        private Consumer<ClientBuilder> clientOptions = client -> {};

        private Builder() {}

        /** Keeps everything in memory, so the data is lost when the member stops. */
        public Builder inMemory() {
            return forward("inMemory");
        }

        /** Keeps the data in this directory, which is created if it is missing. */
        public Builder dataDirectory(Path directory) {
            return forward("dataDirectory", directory);
        }

        /**
         * Sizes the member's caches and limits as for a heap of so many bytes, so that the rest is left to the application.
         *
         * @param bytes at least 32 MiB
         */
        public Builder memoryBudget(long bytes) {
            return setting("memory-budget-bytes", Long.toString(bytes));
        }

        /** Listens for clients on the loopback address; 0 picks a free port. The default is 2379, or 0 with {@link #cluster}. */
        public Builder port(int port) {
            return forward("port", port);
        }

        /**
         * Makes the server a member of a cluster. Every member passes the same map and its own name.
         *
         * @param peerUrls the peer URL of each member by name, including this one, such as {@code http://10.0.0.1:2380}
         * @throws ComponentException if {@code self} is not listed, a name or URL is invalid, or two members have the same address
         */
        public Builder cluster(String self, Map<String, String> peerUrls) {
            return forward("cluster", self, peerUrls);
        }

        /** Sets any setting, by the name of its flag without the leading dashes. */
        public Builder setting(String name, String value) {
            return forward("setting", name, value);
        }

        /** Configures {@link Kvorum#client()} when it is first requested, for example with TLS options or credentials. */
        public Builder clientOptions(Consumer<ClientBuilder> options) {
            clientOptions = options;
            // The server only needs to know that there are options; its own client is never created.
            return forward("clientOptions", (Consumer<Object>) unused -> {});
        }

        private Builder forward(String method, Object... arguments) {
            builder.run(method, arguments);
            return this;
        }

        /**
         * Starts the member, and returns when it serves requests. In a cluster, this waits for a majority of the members, without a
         * timeout. Interrupting the thread stops the member.
         *
         * @throws ComponentException if a setting is invalid or the member cannot start
         */
        public Kvorum start() {
            return new Kvorum(Unloading.onOwnThread("kvorum-start", this::startHidden), clientOptions);
        }

        private Object startHidden() {
            try {
                return builder.get(Object.class, "start");
            } catch (RuntimeException | Error failure) {
                Thread.interrupted(); // meant for the start; the caller keeps its own flag
                Unloading.releaseChronicle();
                throw failure;
            }
        }

        /** Runs {@link #start} on its own thread. Cancelling the future, or completing it with {@code orTimeout}, stops the member. */
        public CompletableFuture<Kvorum> startAsync() {
            Consumer<ClientBuilder> options = clientOptions;
            ClassLoader application = Thread.currentThread().getContextClassLoader();
            CompletableFuture<?> hidden = builder.get(CompletableFuture.class, "startAsync");
            CompletableFuture<Kvorum> started = new CompletableFuture<>();
            // The application's callbacks run on the server's thread, and must find the application's classes.
            hidden.whenComplete((server, failure) -> HiddenObject.withContext(
                    application,
                    () -> failure == null
                            ? completeOrClose(started, new Kvorum(server, options))
                            : releaseAndFail(started, failure)));
            started.whenComplete((server, failure) -> hidden.cancel(true));
            return started;
        }

        private static boolean releaseAndFail(CompletableFuture<Kvorum> started, Throwable failure) {
            return started.completeExceptionally(Unloading.onOwnThread("kvorum-close", () -> {
                Unloading.releaseChronicle();
                return HiddenObject.visible(failure);
            }));
        }

        private static boolean completeOrClose(CompletableFuture<Kvorum> started, Kvorum server) {
            boolean wanted = started.complete(server);
            if (!wanted) {
                server.close();
            }
            return wanted;
        }
    }
}
