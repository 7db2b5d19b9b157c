package io.kvorum.e2e.server;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.kvorum.api.Kv;
import io.kvorum.api.Reply;
import io.kvorum.api.RequestContext;
import io.kvorum.api.answer.PutAnswer;
import io.kvorum.api.etcdserverpb.PutRequest;
import io.kvorum.api.rpc.Services;
import io.kvorum.e2e.fixtures.GrpcClient;
import io.kvorum.e2e.fixtures.Http;
import io.kvorum.server.Kvorum;
import io.kvorum.spi.KvorumPlugin;
import io.kvorum.spi.SpiVersion;
import io.kvorum.spi.client.ClientTransport;
import io.kvorum.spi.client.ClientTransportContext;
import io.kvorum.spi.client.ClientTransportFactory;
import io.kvorum.spi.config.Config;
import io.opentelemetry.api.GlobalOpenTelemetry;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Every way of reaching a service is audited and traced exactly once. */
@Timeout(90)
final class InterceptionTest {
    private static final RequestContext CALLER = RequestContext.background(Runnable::run);

    /** What the plug-in transport was given: for monitoring, then for serving. */
    private final List<Services> given = new ArrayList<>();

    @TempDir
    Path directory;

    @Test
    void eachWriteHasOneAuditLineAndOneSpan() throws Exception {
        Path audit = directory.resolve("audit");
        EndedSpans spans = new EndedSpans();
        GlobalOpenTelemetry.set(spans.telemetry());
        try (Kvorum server = Kvorum.embedded()
                        .inMemory()
                        .port(0)
                        .plugin(new Plugin())
                        .setting("client-transports", "grpc,http,keeping")
                        .setting("audit-log", audit.toString())
                        .start();
                GrpcClient client = new GrpcClient(server.clientEndpoint())) {
            write("monitoring", given.get(0));
            write("plug-in", given.get(1));
            write("embedded", server.services());
            client.put("grpc", "");
            Http.post(server.clientEndpoint() + "/v3/kv/put", "{\"key\":\"anNvbg==\"}");
        } finally {
            GlobalOpenTelemetry.resetForTest();
        }

        assertThat(Files.readAllLines(audit))
                .map(line -> line.replaceFirst(".*\"key\":\"([^\"]*)\".*", "$1"))
                .containsExactly(
                        "monitoring/find",
                        "monitoring/call",
                        "plug-in/find",
                        "plug-in/call",
                        "embedded/find",
                        "embedded/call",
                        "grpc",
                        "json");
        assertThat(spans.names()).hasSize(8).containsOnly("etcdserverpb.KV/Put");
    }

    private static void write(String prefix, Services services) throws Exception {
        CompletableFuture<PutAnswer> found = new CompletableFuture<>();
        services.find(Kv.class)
                .orElseThrow()
                .put(CALLER, put(prefix + "/find"), Reply.of(found::complete, found::completeExceptionally));
        found.get();
        CompletableFuture<PutAnswer> called = new CompletableFuture<>();
        services.call(CALLER, put(prefix + "/call"), Reply.of(called::complete, called::completeExceptionally));
        called.get();
    }

    private static PutRequest put(String key) {
        return PutRequest.newBuilder().setKey(ByteString.copyFromUtf8(key)).build();
    }

    private final class Plugin implements KvorumPlugin, ClientTransportFactory {
        @Override
        public String name() {
            return "keeping";
        }

        @Override
        public int spiVersion() {
            return SpiVersion.CURRENT;
        }

        @Override
        public List<ClientTransportFactory> clientTransportFactories() {
            return List.of(this);
        }

        @Override
        public ClientTransport create(Config config, ClientTransportContext context) {
            return new KeepingTransport();
        }
    }

    /** Has no clients: the test calls the services in their place. */
    private final class KeepingTransport implements ClientTransport {
        @Override
        public void bind() {}

        @Override
        public List<String> boundUrls() {
            return List.of();
        }

        @Override
        public void beginMonitoring(Services services) {
            given.add(services);
        }

        @Override
        public void serve(Services services) {
            given.add(services);
        }

        @Override
        public void drain(Duration limit) {}

        @Override
        public void close() {}
    }
}
