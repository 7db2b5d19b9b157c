package io.kvorum.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kvorum.api.etcdserverpb.WatchResponse;
import io.kvorum.client.http2.Deadline;
import io.kvorum.client.http2.Dial;
import io.kvorum.client.http2.Endpoint;
import io.kvorum.client.http2.FakeMember;
import io.kvorum.client.http2.Http2Connection;
import io.kvorum.client.http2.Http2Stream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.SocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class ReconnectTest {
    private static final Duration LIMIT = Duration.ofSeconds(90);

    @Test
    void silentAddressesDoNotHideOneThatResponds() throws Exception {
        try (FakeMember member = new FakeMember();
                ServerSocket silent = new ServerSocket(0, 5, InetAddress.getLoopbackAddress());
                Http2Connection connection =
                        dial(member, silent.getLocalSocketAddress(), silent.getLocalSocketAddress())) {
            assertThat(connection.usable()).isTrue();
            assertThat(member.connections()).isOne();
        }
    }

    @Test
    void aComplaintAboutPingsIsRecognised() throws Exception {
        try (FakeMember member = new FakeMember().on("B", call -> call.leave(0, "too_many_pings"));
                Http2Connection connection = dial(member);
                Http2Stream stream = connection.open("a/B", Map.of(), Deadline.NEVER)) {
            assertThat(connection.pingedTooOften()).isFalse();
            stream.send(new byte[0], true, Deadline.NEVER);

            assertThatThrownBy(() -> stream.next(Deadline.in(LIMIT), 1)).hasMessageContaining("too_many_pings");
            assertThat(connection.pingedTooOften()).isTrue();
        }
    }

    @Test
    void aStreamThatKeepsFailingToReconnectSaysWhyOnce() throws IOException {
        List<String> warnings = new ArrayList<>();
        try (FakeMember member = new FakeMember().on("Put", FakeMember.Call::cut);
                EtcdClient client = EtcdClient.to(List.of(member.endpoint()))
                        .persistent(false)
                        .connectTimeout(LIMIT)
                        .timeout(LIMIT)
                        .warnings(warnings::add)
                        .build()) {
            assertThatThrownBy(() -> client.put("key", "value")).hasMessageContaining("was lost");
            member.close();
            for (int attempt = 0; attempt < 12; attempt++) {
                assertThatThrownBy(() -> client.methods().converse("etcdserverpb.Watch/Watch", WatchResponse.parser()))
                        .hasMessageContaining(member.endpoint());
            }

            assertThat(warnings)
                    .singleElement()
                    .asString()
                    .startsWith("cannot reconnect to " + member.endpoint() + ": Connection refused");
        }
    }

    private static Http2Connection dial(FakeMember member, SocketAddress... before) throws Exception {
        Endpoint endpoint = Endpoint.of(member.endpoint(), false);
        List<SocketAddress> addresses = new ArrayList<>(List.of(before));
        addresses.addAll(endpoint.addresses());
        return new Dial(endpoint, new ClientTls(TlsOptions.usual(), warning -> {})).connect(addresses, Deadline.NEVER);
    }
}
