package io.kvorum.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.Empty;
import io.kvorum.api.error.ErrorCode;
import io.kvorum.api.etcdserverpb.AuthenticateResponse;
import io.kvorum.api.etcdserverpb.PutRequest;
import io.kvorum.api.etcdserverpb.PutResponse;
import io.kvorum.api.etcdserverpb.RangeResponse;
import io.kvorum.api.etcdserverpb.WatchCreateRequest;
import io.kvorum.api.etcdserverpb.WatchResponse;
import io.kvorum.client.http2.FakeMember;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A client whose endpoints belong to different clusters uses only one of them. */
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
final class OneClusterTest {
    private static final long OURS = 0xa1;
    private static final long OTHER = 0xb2;

    private final List<FakeMember> servers = new ArrayList<>();
    private final List<String> warnings = new CopyOnWriteArrayList<>();

    @AfterEach
    void stop() throws IOException {
        for (FakeMember server : servers) {
            server.close();
        }
    }

    private FakeMember server(long cluster) throws IOException {
        FakeMember server = new FakeMember()
                .on("Check", Empty.getDefaultInstance())
                .on("Authenticate", AuthenticateResponse.getDefaultInstance())
                .on("Put", PutResponse.getDefaultInstance())
                .on("Range", RangeResponse.getDefaultInstance())
                .on(
                        "Watch",
                        call -> call.send(
                                WatchResponse.newBuilder().setCreated(true).build()));
        server.identification = FakeMember.inCluster(cluster);
        servers.add(server);
        return server;
    }

    private ClientBuilder toAll() {
        return TestClients.to(servers.stream().map(FakeMember::endpoint).toArray(String[]::new))
                .warnings(warnings::add);
    }

    private static void reinstall(FakeMember server) throws IOException {
        server.identification = FakeMember.inCluster(OTHER);
        server.cut();
        server.calls.clear();
    }

    private static List<String> requests(FakeMember server) {
        return server.calls.stream()
                .map(call -> call.name)
                .filter(name -> !name.equals("Check"))
                .toList();
    }

    @Test
    void anEndpointOfAnotherClusterGetsNoRequestUnlessItIsNamed() throws IOException {
        FakeMember ours = server(OURS);
        FakeMember other = server(OTHER);
        try (EtcdClient client = toAll().user("alice", "wonder").build()) {
            client.put("first", "1");
            client.at(other.endpoint()).get("connected");
            for (int i = 0; i < 20; i++) {
                client.put("key", "1");
                client.kv().putAsync(PutRequest.getDefaultInstance()).join();
                client.watch(WatchCreateRequest.getDefaultInstance()).close();
            }
        }
        assertThat(requests(other)).containsExactly("Range");
        assertThat(ours.count("Put")).isEqualTo(41);
        assertThat(warnings).singleElement().asString().contains(other.endpoint(), "a1", "b2");
    }

    @Test
    void theFirstCallsAgreeOnOneCluster() throws IOException {
        List<FakeMember> both = List.of(server(OURS), server(OTHER));
        try (EtcdClient client = toAll().build()) {
            Stream.generate(() -> client.kv().putAsync(PutRequest.getDefaultInstance()))
                    .limit(50)
                    .toList()
                    .forEach(CompletableFuture::join);
        }
        assertThat(both).extracting(server -> server.count("Put")).containsExactlyInAnyOrder(50L, 0L);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void anOutageDoesNotMoveTheClientToAnotherCluster(int others) throws IOException {
        FakeMember ours = server(OURS);
        for (int i = 0; i < others; i++) {
            server(OTHER);
        }
        try (EtcdClient client = toAll().persistent(false).build()) {
            client.put("key", "1");
            ours.close();

            for (int i = 0; i < 3; i++) {
                assertThatThrownBy(() -> client.get("key")).hasMessageContaining("http://127.0.0.1:");
            }
        }
        assertThat(servers.subList(1, servers.size()))
                .allMatch(other -> requests(other).isEmpty());
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void theClientStaysWithItsClusterWhileOtherEndpointsAreReinstalled(int reinstalled) throws IOException {
        List<FakeMember> all = List.of(server(OURS), server(OURS), server(OURS));
        try (EtcdClient client = toAll().build()) {
            client.get("key");
            all.forEach(server -> client.at(server.endpoint()).get("connected"));
            for (FakeMember server : all.subList(0, reinstalled)) {
                reinstall(server);
                client.at(server.endpoint()).get("connected");
                server.calls.clear();
            }
            for (int i = 0; i < 20; i++) {
                client.get("key");
            }
        }
        assertThat(all.subList(0, reinstalled))
                .allMatch(other -> requests(other).isEmpty());
    }

    @ParameterizedTest
    @CsvSource({"1, 0", "2, 0", "3, 0", "3, 1"})
    void theClientFollowsARestore(int endpoints, int stillDown) throws IOException {
        for (int i = 0; i < endpoints; i++) {
            server(OURS);
        }
        try (EtcdClient client = toAll().build()) {
            client.get("key");
            for (FakeMember server : servers) {
                reinstall(server);
            }
            for (FakeMember server : servers.subList(endpoints - stillDown, endpoints)) {
                server.close();
            }

            assertThat(client.get("key")).isEmpty();
            client.watch(WatchCreateRequest.getDefaultInstance()).close();
        }
    }

    @Test
    void theClientFollowsARestoreThatWasRepeatedWithAnotherId() throws IOException {
        List<FakeMember> all = List.of(server(OURS), server(OURS), server(OURS));
        try (EtcdClient client = toAll().balanced(false).build()) {
            client.get("key");
            reinstall(all.get(0));
            client.at(all.get(0).endpoint()).get("connected");
            for (FakeMember server : all) {
                server.identification = FakeMember.inCluster(OTHER + 1);
                server.cut();
            }

            assertThat(client.get("key")).isEmpty();
        }
    }

    /** A member with an alarm refuses watches, but must get the call that disarms it. */
    @Test
    void endpointsThatDoNotRevealTheirClusterAreUsed() throws IOException {
        server(0).identification = call -> call.fail(ErrorCode.CORRUPT.status().number(), ErrorCode.CORRUPT.text());
        server(0).identification = call -> call.fail(12, "unknown method");
        try (EtcdClient client = toAll().build()) {
            while (servers.stream().anyMatch(server -> server.count("Range") == 0)) {
                client.get("key");
            }
        }
        assertThat(warnings).isEmpty();
    }

    @Test
    void aProxyWithoutABackendIsNotTrusted() throws IOException {
        FakeMember proxy = server(OTHER);
        proxy.identification = call -> call.page(503);
        server(OURS);
        try (EtcdClient client = toAll().build()) {
            client.put("key", "1");
        }
        assertThat(requests(proxy)).isEmpty();
    }
}
