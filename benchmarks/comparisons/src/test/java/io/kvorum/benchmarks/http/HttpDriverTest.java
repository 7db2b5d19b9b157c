package io.kvorum.benchmarks.http;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.kvorum.benchmarks.load.ClientAddress;
import io.kvorum.benchmarks.load.Measurement;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

final class HttpDriverTest {
    private static final List<Long> SELF = List.of(ProcessHandle.current().pid());

    private final Queue<String> asked = new ConcurrentLinkedQueue<>();
    private HttpServer server;

    /** Answers each tenth request with 500. */
    @BeforeEach
    void serve() throws Exception {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> {
            String body = new String(exchange.getRequestBody().readAllBytes());
            int status;
            synchronized (asked) {
                asked.add(exchange.getRequestMethod() + " " + exchange.getRequestURI() + " " + body);
                status = asked.size() % 10 == 0 ? 500 : 200;
            }
            exchange.sendResponseHeaders(status, 0);
            exchange.getResponseBody().write("{}\n".getBytes());
            exchange.close();
        });
        server.start();
    }

    @AfterEach
    void stop() {
        server.stop(0);
    }

    private HttpDriver driver() {
        return new HttpDriver(new ClientAddress(server.getAddress().getPort(), false, Optional.empty()), SELF);
    }

    @Test
    void everyAnswerCountsAndThoseWithoutSuccessApart() throws Exception {
        Measurement measured = driver().closedLoop(HttpRequests.gatewayPuts(10), 4, 0.1);
        assertThat(measured.operations() + measured.failures()).isEqualTo(asked.size());
        assertThat(measured.failures()).isEqualTo(asked.size() / 10);
        assertThat(asked)
                .allMatch(request -> request.matches(
                        "POST /v3/kv/put \\{\"key\":\"[A-Za-z0-9+/=]{12}\",\"value\":\"[A-Za-z0-9+/=]{344}\"}"));
    }

    @Test
    void whatIsReadIsThere() throws Exception {
        driver().closedLoop(HttpRequests.v2Gets(), 1, 0);
        assertThat(asked).hasSize(2).first().asString().startsWith("PUT /v2/keys/single-key value=");
        assertThat(asked).last().isEqualTo("GET /v2/keys/single-key ");
    }
}
