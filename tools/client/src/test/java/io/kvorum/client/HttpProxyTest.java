package io.kvorum.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kvorum.client.http2.Deadline;
import io.kvorum.client.http2.Endpoint;
import io.kvorum.client.http2.HttpProxy;
import io.kvorum.client.http2.ProxyDial;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Selecting a proxy opens no connection and resolves no name. */
final class HttpProxyTest {
    private static Optional<HttpProxy> select(String target, Map<String, String> environment) {
        return HttpProxy.select(Endpoint.of(target, false), environment);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            a.test:2379        | ''                      | true
            localhost:2379     | ''                      | false
            127.8.0.1:2379     | ''                      | false
            [0:0::1]:2379      | ''                      | false
            unix://socket      | ''                      | false
            a.test:2379        | b.test, *               | false
            A.test:2379        | b.test, a.TEST          | false
            x.a.test:2379      | a.test                  | false
            xa.test:2379       | a.test,,                | true
            a.test:2379        | .a.test,*.a.test        | true
            x.a.test:2379      | *.a.test                | false
            a.test:2379        | a.test:2379             | false
            a.test:2379        | a.test:80               | true
            192.0.2.9:2379     | 192.0.2.9:2379          | false
            192.0.2.9:2379     | 2.9,192.0.2.8,::/0      | true
            192.0.2.9:2379     | 192.0.2.8/31            | false
            192.0.2.10:2379    | 192.0.2.8/31,0.0.0.0/x  | true
            [2001:db8::1]:2379 | 2001:db8::/32           | false
            [2001:db8::1]:2379 | 2001:db8:0::1           | false
            [2001:db8::1]:2379 | [2001:db8::1]:2379      | false
            [2001:db8::1]:2379 | [2001:db8::1]:80,:::    | true
            """)
    void loopbackAndNoProxyAreExempt(String target, String exempt, boolean proxied) {
        assertThat(select(target, Map.of("https_proxy", "proxy.test:3128", "no_proxy", exempt))
                        .isPresent())
                .isEqualTo(proxied);
    }

    @ParameterizedTest
    @CsvSource({
        "HTTPS_PROXY, http://me:secret@shop_proxy:3128/, shop_proxy:3128",
        "HTTPS_PROXY, proxy.test, proxy.test:80",
        "HTTPS_PROXY, socks5://proxy.test:1080, none",
        "HTTPS_PROXY, http://not a url, none",
        "HTTP_PROXY, http://proxy.test:3128, none"
    })
    void onlyAnHttpUrlInHttpsProxyCounts(String name, String value, String expected) {
        assertThat(select("a.test:2379", Map.of(name, value))
                        .map(proxy -> proxy.address().name())
                        .orElse("none"))
                .isEqualTo(expected);
    }

    @Test
    void aFailureNamesBothRoutesAndNoPassword() throws IOException {
        InetAddress loopback = InetAddress.getByName("127.0.0.1");
        try (ServerSocket listener = new ServerSocket(0, 1, loopback);
                Socket notListening = new Socket()) {
            notListening.bind(new InetSocketAddress(loopback, 0));
            new Thread(new FutureTask<>(() -> {
                        try (Socket client = listener.accept()) {
                            client.getOutputStream()
                                    .write("HTTP/1.1 407 Who\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
                            return client.getInputStream().readAllBytes();
                        }
                    }))
                    .start();
            String address = "127.0.0.1:" + listener.getLocalPort();
            ProxyDial dial = new ProxyDial(
                    Endpoint.of("127.0.0.1:" + notListening.getLocalPort(), false),
                    new ClientTls(TlsOptions.usual(), warning -> {}),
                    select("a.test:2379", Map.of("HTTPS_PROXY", "me:secret@" + address))
                            .orElseThrow());

            assertThatThrownBy(() -> dial.connect(Deadline.in(Duration.ofMinutes(1))))
                    .hasMessageEndingWith("; through the proxy " + address
                            + " (HTTPS_PROXY): CONNECT was refused with HTTP/1.1 407 Who");
        }
    }
}
