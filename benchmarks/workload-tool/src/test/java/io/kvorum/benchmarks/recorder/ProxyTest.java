package io.kvorum.benchmarks.recorder;

import static io.kvorum.benchmarks.recorder.Proxied.call;
import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.Attributes;
import io.grpc.EquivalentAddressGroup;
import io.grpc.NameResolver;
import io.grpc.StatusRuntimeException;
import io.grpc.netty.NettyChannelBuilder;
import io.kvorum.benchmarks.endpoint.Endpoint;
import io.kvorum.benchmarks.load.LoadConnections;
import io.kvorum.benchmarks.recording.Completeness;
import io.kvorum.benchmarks.recording.Methods;
import io.kvorum.benchmarks.recording.RecordingWriter;
import io.kvorum.server.Kvorum;
import io.kvorum.spi.volume.VolumeFile;
import io.kvorum.tck.Await;
import io.kvorum.testing.TcpProxy;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Clients know the proxy and another address of the cluster. A relay in front of the server plays the recorded member. */
@Tag("slow")
@Timeout(300)
final class ProxyTest {
    private final Kvorum server = Kvorum.embedded().inMemory().port(0).start();
    private final int serverPort = URI.create(server.clientEndpoint()).getPort();
    private final TcpProxy member = new TcpProxy(0, connection -> connection.relay(serverPort, this::pump, this::pump));
    private volatile CompletableFuture<Boolean> running = CompletableFuture.completedFuture(true);

    @TempDir
    private Path directory;

    @AfterEach
    void stop() {
        running.complete(true);
        member.close();
        server.close();
    }

    private void pump(InputStream from, OutputStream to) throws IOException {
        byte[] buffer = new byte[8192];
        for (int length = from.read(buffer); length >= 0 && running.join(); length = from.read(buffer)) {
            to.write(buffer, 0, length);
        }
    }

    private Proxied record(Duration memberTimeout) throws IOException {
        VolumeFile file = RecordingWriter.createFile(directory.resolve("recording"));
        return new Proxied("http://127.0.0.1:" + member.port(), file, 1 << 26, memberTimeout);
    }

    /** Calls the addresses in turn, and leaves out those without a connection, as etcd's clients do. */
    @SuppressWarnings("deprecation") // The alternative is a registry for the whole JVM.
    private Endpoint balanced(Proxied proxied) {
        Map<String, ?> timeout = Map.of("name", List.of(Map.of()), "timeout", "5s");
        return new Endpoint(new LoadConnections(
                1,
                i -> NettyChannelBuilder.forTarget("fixed:///members")
                        .nameResolverFactory(new FixedAddresses(proxied.recorder.port(), serverPort))
                        .defaultLoadBalancingPolicy("round_robin")
                        .defaultServiceConfig(Map.of("methodConfig", List.of(timeout)))
                        .usePlaintext()));
    }

    private static void awaitWrites(Endpoint client) {
        Await.until(() -> allSucceed(client), 120, "20 successful writes in a row");
    }

    private static boolean allSucceed(Endpoint client) {
        try {
            for (int i = 0; i < 20; i++) {
                call(client, Methods.PUT, "key: 'k'");
            }
            return true;
        } catch (StatusRuntimeException failed) {
            return false;
        }
    }

    @Test
    void clientsFailOverWhenTheMemberDies() throws Exception {
        try (Proxied proxied = record(Duration.ofMinutes(1));
                Endpoint client = balanced(proxied)) {
            awaitWrites(client);
            member.close();
            awaitWrites(client);
            assertThat(proxied.warnings.take()).contains("the member was unreachable after revision");
            assertThat(proxied.recorder.finish()).isEqualTo(Completeness.CHANGES_LOST);
        }
    }

    @Test
    void clientsAvoidTheProxyWhileTheMemberIsFrozen() throws Exception {
        try (Proxied proxied = record(Duration.ofSeconds(1))) {
            running = new CompletableFuture<>();
            try (Endpoint client = balanced(proxied)) {
                awaitWrites(client);
            }
            assertThat(proxied.warnings.take()).contains("the member was unreachable after revision 1");
            running.complete(true);
            awaitWrites(proxied.client);
            assertThat(proxied.recorder.finish()).isEqualTo(Completeness.CHANGES_LOST);
        }
    }

    private static final class FixedAddresses extends NameResolver.Factory {
        private final List<EquivalentAddressGroup> addresses;

        FixedAddresses(int... ports) {
            addresses = IntStream.of(ports)
                    .mapToObj(port -> new EquivalentAddressGroup(new InetSocketAddress("127.0.0.1", port)))
                    .toList();
        }

        @Override
        public String getDefaultScheme() {
            return "fixed";
        }

        @Override
        public NameResolver newNameResolver(URI target, NameResolver.Args arguments) {
            return new NameResolver() {
                @Override
                public String getServiceAuthority() {
                    return "localhost";
                }

                @Override
                public void start(Listener listener) {
                    listener.onAddresses(addresses, Attributes.EMPTY);
                }

                @Override
                public void shutdown() {}
            };
        }
    }
}
