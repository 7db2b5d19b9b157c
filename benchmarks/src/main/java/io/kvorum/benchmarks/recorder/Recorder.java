package io.kvorum.benchmarks.recorder;

import io.grpc.Attributes;
import io.grpc.HandlerRegistry;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor.MethodType;
import io.grpc.Server;
import io.grpc.ServerCall;
import io.grpc.ServerMethodDefinition;
import io.grpc.ServerTransportFilter;
import io.grpc.netty.NettyServerBuilder;
import io.kvorum.benchmarks.endpoint.Endpoint;
import io.kvorum.benchmarks.recording.Completeness;
import io.kvorum.benchmarks.recording.Entry;
import io.kvorum.benchmarks.recording.Methods;
import io.kvorum.benchmarks.recording.RecordingWriter;
import io.kvorum.spi.volume.VolumeFile;
import java.io.IOException;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A running proxy and its recording. The proxy forwards until it is closed, whatever happens to the recording. */
public final class Recorder implements AutoCloseable {
    private static final Attributes.Key<Integer> CONNECTION = Attributes.Key.create("connection");

    /** Far above etcd's limit for a request, which the server enforces itself. */
    private static final int MAX_REQUEST_BYTES = 128 << 20;

    private final Endpoint source;
    private final EntryQueue entries;
    private final ChangeWatcher changes;
    private final CallRecorder calls;
    private final Server proxy;
    private final AtomicLong reconnected = new AtomicLong();

    /**
     * Saves the starting state, and then starts the proxy.
     *
     * @param userWithoutToken the user to record for calls without a token
     * @param queueBytes the most that may wait to be written
     */
    public Recorder(
            Endpoint source,
            NettyServerBuilder listener,
            VolumeFile file,
            String userWithoutToken,
            long queueBytes,
            Consumer<String> warnings)
            throws IOException {
        this.source = source;
        long revision = source.revision();
        RecordingWriter writer = new RecordingWriter(file, new Entry.Start(revision, true, "proxy"));
        new StateReader(source, writer).copy(revision);
        entries = new EntryQueue(writer, queueBytes, warnings);
        changes = new ChangeWatcher(source, revision, entries);
        calls = new CallRecorder(entries, userWithoutToken);
        AtomicInteger connections = new AtomicInteger();
        proxy = listener.directExecutor()
                .maxInboundMessageSize(MAX_REQUEST_BYTES)
                .permitKeepAliveTime(1, TimeUnit.SECONDS)
                .permitKeepAliveWithoutCalls(true)
                .addTransportFilter(new ServerTransportFilter() {
                    @Override
                    public Attributes transportReady(Attributes attributes) {
                        return attributes.toBuilder()
                                .set(CONNECTION, connections.getAndIncrement())
                                .build();
                    }
                })
                .fallbackHandlerRegistry(new HandlerRegistry() {
                    @Override
                    public ServerMethodDefinition<?, ?> lookupMethod(String method, @Nullable String authority) {
                        // With a known type, gRPC would not report when a unary call is ready for its request.
                        return ServerMethodDefinition.create(
                                Methods.raw(method).toBuilder()
                                        .setType(MethodType.UNKNOWN)
                                        .build(),
                                Recorder.this::forward);
                    }
                })
                .build();
        try {
            proxy.start();
        } catch (IOException unusable) {
            entries.end(Completeness.COMPLETE);
            throw new IOException(unusable.getMessage() + "; choose another address with --listen", unusable);
        }
    }

    private ServerCall.Listener<byte[]> forward(ServerCall<byte[], byte[]> call, Metadata headers) {
        // Clients would reconnect to a restarted server within seconds, so the proxy must too.
        long second = entries.micros() / 1_000_000;
        if (reconnected.getAndSet(second) != second) {
            source.reconnect();
        }
        int connection = Objects.requireNonNull(call.getAttributes().get(CONNECTION));
        CallRecorder.Call recorded =
                calls.open(connection, call.getMethodDescriptor().getFullMethodName(), headers);
        return new ForwardedCall(call, headers, source.channel(connection, Entry.ANONYMOUS), recorded);
    }

    public int port() {
        return proxy.getPort();
    }

    /** Ends the recording, if it has not ended yet, and closes its file. */
    public synchronized Completeness finish() throws InterruptedException {
        entries.endCalls();
        if (!entries.hasEnded()) {
            entries.end(changes.catchUp() ? Completeness.COMPLETE : Completeness.CHANGES_LOST);
        }
        return entries.awaitFile();
    }

    /** Stops the proxy. Calls in progress get a second to complete; clients resume their streams elsewhere. */
    @Override
    public void close() {
        entries.end(Completeness.UNFINISHED);
        try {
            proxy.shutdown().awaitTermination(1, TimeUnit.SECONDS);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
        proxy.shutdownNow();
    }
}
