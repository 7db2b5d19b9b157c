package io.kvorum.e2e.client;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.kvorum.api.etcdserverpb.WatchCreateRequest;
import io.kvorum.client.EtcdClient;
import io.kvorum.client.Watcher;
import io.kvorum.e2e.fixtures.EmbeddedServers;
import io.kvorum.e2e.fixtures.Programs;
import io.kvorum.testing.Await;
import io.kvorum.testing.ChildProcess;
import io.kvorum.testing.FreePorts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The client and a member on either side of nghttpx, whose HTTP/2 library treats every violation as an error. */
@Tag("slow")
final class NghttpxTest {
    private static final Duration LIMIT = Duration.ofSeconds(60);

    /** Per thread. */
    private static final int CLOSES = Integer.getInteger("kvorum.nghttpx.closes", 50);

    private static final EmbeddedServers SERVERS = new EmbeddedServers();
    private static final int MEMBER_PORT = FreePorts.next();

    private final int port = FreePorts.next();

    @TempDir
    Path directory;

    @BeforeAll
    static void startMember() {
        Programs.require("nghttpx");
        SERVERS.inMemory("listen-client-urls", "http://127.0.0.1:" + MEMBER_PORT);
    }

    @AfterAll
    static void stopMember() {
        SERVERS.close();
    }

    /** The frontend's settings reach the client, and the backend's reach the member. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "decoder-dynamic-table-size=0",
                "decoder-dynamic-table-size=256",
                "decoder-dynamic-table-size=4294967295",
                "window-size=1",
                "window-size=2147483647",
                "connection-window-size=2147483647",
                "max-concurrent-streams=1"
            })
    void callsSucceedWithExtremeSettings(String setting) throws IOException {
        String value = "v".repeat(setting.equals("window-size=1") ? 100 : 1_200_000);
        try (ChildProcess proxy = proxy("--frontend-http2-" + setting, "--backend-http2-" + setting);
                EtcdClient client = client()) {
            try (Watcher watcher = watch(client)) {
                client.called(" padded " + setting).put("key", value);
                assertThat(client.get("key")).as(proxy::log).contains(value);
                assertThat(watcher.next().getEventsCount()).isEqualTo(1);
            }
        }
    }

    /** Writes are not retried, so a dropped connection fails one. */
    @Test
    void watchesOpenAndCloseAtTheStreamLimit() throws Exception {
        try (ChildProcess proxy = proxy("--frontend-http2-max-concurrent-streams=4");
                EtcdClient client = client();
                Watcher held = watch(client)) {
            List<FutureTask<?>> threads = new ArrayList<>();
            for (int i = 0; i < 6; i++) {
                FutureTask<?> thread = new FutureTask<>(() -> openAndClose(client), true);
                threads.add(thread);
                new Thread(thread).start();
            }
            for (FutureTask<?> thread : threads) {
                thread.get();
            }
            client.put("key", "last");
            assertThat(held.next().getEventsCount()).as(proxy::log).isEqualTo(1);
        }
    }

    private static void openAndClose(EtcdClient client) {
        for (int i = 0; i < CLOSES; i++) {
            watch(client).close();
            client.put("other", "value");
        }
    }

    private static Watcher watch(EtcdClient client) {
        return client.watch(WatchCreateRequest.newBuilder()
                .setKey(ByteString.copyFromUtf8("key"))
                .build());
    }

    private EtcdClient client() {
        return EtcdClient.to(List.of("http://127.0.0.1:" + port))
                .timeout(LIMIT)
                .connectTimeout(LIMIT)
                .persistent(false)
                .build();
    }

    private ChildProcess proxy(String... options) throws IOException {
        List<String> command = new ArrayList<>(List.of(
                Programs.require("nghttpx").toString(),
                "--conf=" + Files.createFile(directory.resolve("empty.conf")),
                "--single-process",
                "--frontend=127.0.0.1," + port + ";no-tls",
                "--backend=127.0.0.1," + MEMBER_PORT + ";;proto=h2"));
        command.addAll(List.of(options));
        ChildProcess proxy = ChildProcess.start(command, directory, directory.resolve("nghttpx.log"), Map.of());
        Await.until(LIMIT, proxy::log, () -> listens() || !proxy.isAlive());
        assertThat(proxy.isAlive()).as(proxy::log).isTrue();
        return proxy;
    }

    private boolean listens() {
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
            return socket.isConnected();
        } catch (IOException notYet) {
            return false;
        }
    }
}
