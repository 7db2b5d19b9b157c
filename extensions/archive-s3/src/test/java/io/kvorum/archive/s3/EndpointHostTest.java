package io.kvorum.archive.s3;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

/** The host name is in {@code src/test/resources/hosts}. */
final class EndpointHostTest {
    @Test
    void anEndpointMayHaveAnUnderscore() throws IOException {
        List<String> hosts = new CopyOnWriteArrayList<>();
        HttpServer server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        server.createContext("/backups", exchange -> {
            hosts.add(exchange.getRequestHeaders().getFirst("Host"));
            exchange.sendResponseHeaders(200, 0);
            exchange.getResponseBody()
                    .write("<ListBucketResult><IsTruncated>false</IsTruncated></ListBucketResult>"
                            .getBytes(StandardCharsets.UTF_8));
            exchange.close();
        });
        server.start();
        String host = "shop_s3:" + server.getAddress().getPort();
        S3Location location = S3Location.parse(URI.create("s3://backups?region=test&endpoint=http://" + host));
        try (S3Store store = new S3Store(new Bucket(location, () -> SeaweedFs.CREDENTIALS), 1)) {
            assertThat(store.list("a/", "")).isEmpty();
            assertThat(hosts).containsExactly(host);
        } finally {
            server.stop(0);
        }
    }

    @Test
    void suchAnEndpointCanBeExemptFromTheProxy() throws IOException {
        ProxyVariables variables = new ProxyVariables(Map.of("HTTP_PROXY", "shop_proxy:3128", "NO_PROXY", "shop_s3"));
        assertThat(variables.select(URI.create("http://shop_s3:9000/a"))).isEmpty();
        assertThat(variables.select(URI.create("http://other_s3:9000/a"))).isPresent();
    }
}
