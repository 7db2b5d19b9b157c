package io.kvorum.transport.http;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import io.kvorum.api.error.ErrorCode;
import io.kvorum.spi.config.Config;
import io.kvorum.tck.Await;
import io.kvorum.tck.client.ScriptedWatch;
import io.kvorum.transport.http.exchange.HttpSettings;
import java.net.Socket;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** etcd's gateway calls its gRPC server, so gateway calls are part of the {@code grpc_server_} metrics. */
@Timeout(120)
class GatewayMetricsTest {
    private static final List<String> PUT =
            List.of("grpc_service", "etcdserverpb.KV", "grpc_method", "Put", "grpc_type", "unary");
    private static final List<String> WATCH =
            List.of("grpc_service", "etcdserverpb.Watch", "grpc_method", "Watch", "grpc_type", "bidi_stream");

    private final TestNode node = new TestNode(Config.defaults(HttpSettings.KEYS), "http");

    @BeforeEach
    void serve() {
        node.transports.get(0).serve(node.services.builder().build());
    }

    @AfterEach
    void close() throws Exception {
        node.close();
    }

    private long count(String name, List<String> method, String... more) {
        String[] labels = Stream.concat(method.stream(), Stream.of(more)).toArray(String[]::new);
        return node.metrics().count("grpc_server_" + name + "_total", labels);
    }

    private long handled(List<String> method, String code) {
        return count("handled", method, "grpc_code", code);
    }

    @Test
    void unaryCallsAreCountedOnceByTheirStatus() throws Exception {
        node.post("/v3/kv/put", "{}");
        node.services.onPut((request, reply) -> reply.fail(ErrorCode.LEASE_NOT_FOUND.exception()));
        node.post("/v3/kv/put", "{}");
        node.post("/v3/kv/put", "not JSON, so not a call");
        node.services.onPut((request, reply) -> {});
        node.post("/v3/kv/put", "{}", "Grpc-Timeout", "1m");
        Await.until(() -> handled(PUT, "DeadlineExceeded") == 1, 60, "the call that timed out");

        assertThat(count("started", PUT)).isEqualTo(3);
        assertThat(count("msg_received", PUT)).isEqualTo(3);
        assertThat(count("msg_sent", PUT)).isEqualTo(1);
        assertThat(handled(PUT, "OK")).isEqualTo(1);
        assertThat(handled(PUT, "NotFound")).isEqualTo(1);
    }

    @Test
    void aStreamIsHandledWhenItsClientDisconnects() throws Exception {
        try (Socket client = node.socket()) {
            client.getOutputStream()
                    .write("POST /v3/watch HTTP/1.1\r\nHost: x\r\nContent-Length: 4\r\n\r\n{}{}".getBytes(US_ASCII));
            node.services.watches().take().send(ScriptedWatch.change("k", "v"));
            assertThat(client.getInputStream().read()).isPositive();
            Await.until(() -> count("msg_received", WATCH) == 2, 60, "both requests");
            assertThat(handled(WATCH, "Canceled")).isZero();
        }
        Await.until(() -> handled(WATCH, "Canceled") == 1, 60, "the end of the stream");

        assertThat(count("started", WATCH)).isEqualTo(1);
        assertThat(count("msg_sent", WATCH)).isEqualTo(1);
    }
}
