package io.kvorum.benchmarks.http;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.kvorum.benchmarks.load.ClientAddress;
import io.kvorum.benchmarks.load.Measurement;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

final class WaitingClientsTest {
    private final Queue<HttpExchange> waiting = new ConcurrentLinkedQueue<>();
    private HttpServer server;

    /** Keeps those who wait until a write comes, whose answer they all get. */
    @BeforeEach
    void serve() throws Exception {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> {
            String asked = exchange.getRequestMethod() + " " + exchange.getRequestURI();
            exchange.getRequestBody().readAllBytes();
            boolean watch = asked.equals("POST /v3/watch");
            if (watch || asked.equals("GET /v2/keys/awaited-key?wait=true")) {
                waiting.add(exchange);
                exchange.sendResponseHeaders(200, 0);
                write(exchange, watch ? "{\"created\":true}\n" : "");
            } else {
                exchange.sendResponseHeaders(200, 0);
                exchange.close();
                for (HttpExchange one : waiting) {
                    write(one, "{\"event\"}\n");
                    one.close();
                }
            }
        });
        server.start();
    }

    private static void write(HttpExchange exchange, String line) throws IOException {
        exchange.getResponseBody().write(line.getBytes());
        exchange.getResponseBody().flush();
    }

    @AfterEach
    void stop() {
        server.stop(0);
    }

    @ParameterizedTest
    @EnumSource
    void allWaitAndOneWriteWakesThem(Waiting kind) throws Exception {
        ClientAddress address = new ClientAddress(server.getAddress().getPort(), false, Optional.empty());
        try (WaitingClients clients = new WaitingClients(address, kind, 20)) {
            clients.open();
            assertThat(waiting).hasSize(20);
            Measurement woken = clients.wake(List.of(ProcessHandle.current().pid()));
            assertThat(woken.operations()).isEqualTo(20);
            assertThat(woken.failures()).isZero();
        }
    }
}
