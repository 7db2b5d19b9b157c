package io.kvorum.e2e.transports.v2;

import static org.assertj.core.api.Assertions.assertThat;

import io.kvorum.e2e.fixtures.EmbeddedServers;
import io.kvorum.e2e.fixtures.Http;
import io.kvorum.testing.Await;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpResponse;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** What the v2 API was used for: locks, queues, lists of services. */
final class UseCasesIT {
    private static final int CLIENTS = 8;
    private static final Pattern KEY = Pattern.compile("\"key\":\"(/lock/\\d+)\"");

    private static EmbeddedServers servers;
    private static KeysClient keys;

    @BeforeAll
    static void start() {
        servers = new EmbeddedServers();
        keys = new KeysClient(servers.inMemory("enable-v2", "true").clientEndpoint());
    }

    @AfterAll
    static void stop() {
        servers.close();
    }

    @Test
    void v78s92s93s94_oneOfManyGetsAnExclusiveLock() throws Exception {
        List<HttpResponse<String>> answers =
                together(client -> keys.put("/exclusive", "prevExist=false&value=" + client));
        assertThat(answers).filteredOn(answer -> answer.statusCode() == 201).hasSize(1);
        assertThat(answers).filteredOn(answer -> answer.statusCode() == 412).hasSize(CLIENTS - 1);
        String owner = keys.get("/exclusive").body().replaceAll(".*\"value\":\"(\\d+)\".*\n", "$1");
        assertThat(keys.put("/exclusive", "prevValue=none&value=x").body()).contains("[none != " + owner + "]");
        assertThat(keys.delete("/exclusive?prevValue=" + owner).body()).startsWith("{\"action\":\"compareAndDelete\"");
    }

    /** Each client makes an ordered key, and waits until the one before it is gone. */
    @Test
    void v90v92v114s95s96_aFairLockByOrderedKeys() throws Exception {
        AtomicInteger holders = new AtomicInteger();
        List<String> turns = new ArrayList<>();
        List<String> mine = together(client -> {
            String key = key(keys.post("/lock", "value=" + client).body());
            awaitTurn(key);
            assertThat(holders.incrementAndGet()).isOne();
            synchronized (turns) {
                turns.add(key);
            }
            holders.decrementAndGet();
            assertThat(keys.delete(key).statusCode()).isEqualTo(200);
            return key;
        });
        assertThat(turns).isSorted().containsExactlyInAnyOrderElementsOf(mine);
    }

    private static void awaitTurn(String key) {
        while (true) {
            HttpResponse<String> list = keys.get("/lock?recursive=true&sorted=true");
            List<String> queue = KEY.matcher(list.body())
                    .results()
                    .map(found -> found.group(1))
                    .toList();
            int place = queue.indexOf(key);
            if (place == 0) {
                return;
            }
            keys.get(queue.get(place - 1) + "?wait=true&waitIndex=" + (KeysClient.index(list) + 1));
        }
    }

    private static String key(String answer) {
        Matcher key = KEY.matcher(answer);
        assertThat(key.find()).as(answer).isTrue();
        return key.group(1);
    }

    /** What a client does, by its number. */
    private interface Client<T> {
        T run(int number) throws Exception;
    }

    private static <T> List<T> together(Client<T> client) throws Exception {
        ExecutorService threads = Executors.newFixedThreadPool(CLIENTS);
        try {
            List<Future<T>> running = new ArrayList<>();
            for (int i = 0; i < CLIENTS; i++) {
                int number = i;
                running.add(threads.submit(() -> client.run(number)));
            }
            List<T> results = new ArrayList<>();
            for (Future<T> one : running) {
                results.add(one.get());
            }
            return results;
        } finally {
            threads.shutdownNow();
        }
    }

    /** The one that tells of itself again and again stays; the one that has gone silent is taken off the list. */
    @Test
    void v46v97v98v100s86_servicesThatAreRefreshedStayOnTheList() {
        keys.put("/services/alive", "value=10.0.0.1&ttl=5");
        long start = KeysClient.index(keys.put("/services/silent", "value=10.0.0.2&ttl=6"));
        CompletableFuture<String> news = CompletableFuture.supplyAsync(
                () -> keys.get("/services?recursive=true&wait=true&waitIndex=" + (start + 1))
                        .body(),
                task -> new Thread(task).start());
        Await.until(() -> "the end of the silent one", () -> {
            assertThat(keys.put("/services/alive", "ttl=5&refresh=true&prevExist=true")
                            .statusCode())
                    .isEqualTo(200);
            return news.isDone();
        });
        assertThat(news.join()).startsWith("{\"action\":\"expire\",\"node\":{\"key\":\"/services/silent\"");
        assertThat(keys.get("/services").body()).contains("10.0.0.1").doesNotContain("10.0.0.2");
    }

    @Test
    void aWriteThatIsSentAgainIsCarriedOutOnce() {
        HttpResponse<String> first = keys.postAgain("/orders", "value=17", "order-17");
        assertThat(first.statusCode()).isEqualTo(201);
        assertThat(keys.postAgain("/orders", "value=17", "order-17").body()).isEqualTo(first.body());
        assertThat(keys.postAgain("/orders", "value=17", "x".repeat(65)).statusCode())
                .isEqualTo(400);
    }

    @Test
    void v2v3s75_keysOfTheTwoApisHaveNothingToDoWithOneAnother() {
        keys.put("/apart", "value=2");
        assertThat(Http.post(keys.endpoint() + "/v3/kv/range", "{\"key\":\"L2FwYXJ0\"}")
                        .body())
                .doesNotContain("kvs");
        Http.post(keys.endpoint() + "/v3/kv/put", "{\"key\":\"L290aGVy\",\"value\":\"Mw==\"}");
        assertThat(keys.get("/other").body()).contains("\"errorCode\":100");
    }

    @Test
    void v76_headIsGetWithoutItsBody() {
        keys.put("/head", "value=1");
        for (String key : List.of("/head", "/missing")) {
            HttpResponse<String> get = keys.get(key);
            HttpResponse<String> head = keys.head(key);
            assertThat(head.body()).isEmpty();
            assertThat(head.statusCode()).isEqualTo(get.statusCode());
            for (String header : List.of("Content-Length", "Content-Type", "X-Etcd-Cluster-Id", "X-Etcd-Index")) {
                assertThat(head.headers().firstValue(header))
                        .as(header)
                        .isPresent()
                        .isEqualTo(get.headers().firstValue(header));
            }
        }
    }

    @Test
    void v1v217_withoutTheSwitchNothingIsThere() {
        String endpoint = servers.inMemory().clientEndpoint();
        HttpResponse<String> answer = Http.get(endpoint + "/v2/keys");
        assertThat(answer.statusCode()).isEqualTo(404);
        assertThat(answer.body()).isEqualTo("404 page not found\n");
    }

    @Test
    void v102_thousandsWaitWithoutAThreadEach() throws Exception {
        int count = 2_000;
        int threads = Thread.getAllStackTraces().size();
        URI server = URI.create(keys.endpoint());
        List<SocketChannel> clients = new ArrayList<>();
        try {
            for (int i = 0; i < count; i++) {
                SocketChannel client = SocketChannel.open(new InetSocketAddress(server.getHost(), server.getPort()));
                clients.add(client);
                client.write(ByteBuffer.wrap("GET /v2/keys/herd?wait=true HTTP/1.1\r\nHost: localhost\r\n\r\n"
                        .getBytes(StandardCharsets.US_ASCII)));
            }
            Await.until(
                    () -> count + " waiters",
                    () -> Http.metric(keys.endpoint(), "etcd_debugging_store_watchers") >= count);
            assertThat(Thread.getAllStackTraces().size()).isLessThan(threads + count / 20);
            keys.put("/herd", "value=go");
            for (SocketChannel client : clients) {
                assertThat(readToEnd(client)).contains("\"value\":\"go\"");
            }
        } finally {
            for (SocketChannel client : clients) {
                client.close();
            }
        }
    }

    private static String readToEnd(SocketChannel client) throws IOException {
        StringBuilder text = new StringBuilder();
        ByteBuffer part = ByteBuffer.allocate(4096);
        while (!text.toString().endsWith("\r\n0\r\n\r\n") && client.read(part) >= 0) {
            text.append(StandardCharsets.UTF_8.decode(part.flip()));
            part.clear();
        }
        return text.toString();
    }
}
