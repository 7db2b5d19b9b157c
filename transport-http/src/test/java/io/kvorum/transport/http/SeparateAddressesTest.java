package io.kvorum.transport.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.grpc.ManagedChannel;
import io.grpc.StatusRuntimeException;
import io.grpc.netty.NettyChannelBuilder;
import io.kvorum.api.etcdserverpb.KVGrpc;
import io.kvorum.api.etcdserverpb.PutRequest;
import io.kvorum.spi.client.Endpoint;
import io.kvorum.spi.client.Endpoint.Traffic;
import io.kvorum.spi.config.Config;
import io.kvorum.transport.http.exchange.HttpSettings;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpClient.Version;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The addresses of {@code listen-client-http-urls}: the others speak gRPC only then (e2e/src/test/rules/http.md §1). */
@Tag("slow")
class SeparateAddressesTest {
    private final TestNode node = new TestNode(
                    Config.defaults(HttpSettings.KEYS),
                    List.of(endpoint(Traffic.GRPC), endpoint(Traffic.HTTP)),
                    "grpc",
                    "http")
            .serve();
    private final URI grpc = URI.create(node.transports.get(0).boundUrls().get(0));
    private final URI http = URI.create(node.transports.get(0).boundUrls().get(1));

    private static Endpoint endpoint(Traffic traffic) {
        return new Endpoint("http://127.0.0.1:0", Set.of(traffic), Optional.empty());
    }

    @AfterEach
    void close() throws Exception {
        node.close();
    }

    @Test
    void eachAddressSpeaksItsOwnProtocol() throws Exception {
        put(grpc);
        assertThat(version(http)).isEqualTo(200);
        assertThatThrownBy(() -> put(http)).isInstanceOf(StatusRuntimeException.class);
        assertThatThrownBy(() -> version(grpc)).isInstanceOf(IOException.class);
    }

    private static void put(URI address) {
        ManagedChannel channel = NettyChannelBuilder.forAddress(address.getHost(), address.getPort())
                .usePlaintext()
                .build();
        try {
            KVGrpc.newBlockingStub(channel).put(PutRequest.getDefaultInstance());
        } finally {
            channel.shutdownNow();
        }
    }

    private static int version(URI address) throws Exception {
        HttpRequest request = HttpRequest.newBuilder(address.resolve("/version"))
                .version(Version.HTTP_1_1)
                .timeout(Duration.ofSeconds(90))
                .build();
        return HttpClient.newHttpClient().send(request, BodyHandlers.ofString()).statusCode();
    }
}
