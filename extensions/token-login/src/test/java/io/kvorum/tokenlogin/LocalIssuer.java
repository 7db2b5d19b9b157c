package io.kvorum.tokenlogin;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import io.jsonwebtoken.JwtBuilder;
import io.jsonwebtoken.Jwts;
import io.jsonwebtoken.security.Jwks;
import io.kvorum.spi.config.Config;
import io.kvorum.tck.certificate.IssuedCertificate;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;

/** Signs tokens, and serves its JWKS on a loopback port. */
final class LocalIssuer implements AutoCloseable {
    static final String NAME = "https://issuer.example";

    /** For downloads that must not time out, even if the test is paused. */
    static final Duration TIMEOUT = Duration.ofMinutes(1);

    final AtomicInteger requests = new AtomicInteger();
    volatile String jwks = "";
    volatile int status = 200;
    volatile boolean stalled;
    volatile String requiredAuthorization = "";
    KeyPair key = Jwts.SIG.ES256.keyPair().build();

    private final HttpServer server;
    private String keyId = "first";

    LocalIssuer() throws IOException {
        this(HttpServer.create());
    }

    private LocalIssuer(HttpServer server) throws IOException {
        this.server = server;
        rotate(keyId, key);
        server.bind(new InetSocketAddress(InetAddress.getByAddress(new byte[] {127, 0, 0, 1}), 0), 0);
        server.createContext("/keys", this::respond);
        server.start();
    }

    static LocalIssuer withTls(IssuedCertificate identity) throws IOException, GeneralSecurityException {
        char[] password = "test".toCharArray();
        KeyStore store = KeyStore.getInstance("JKS");
        store.load(null, null);
        store.setKeyEntry("issuer", identity.key(), password, new Certificate[] {identity.certificate()});
        KeyManagerFactory keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        keys.init(store, password);
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(keys.getKeyManagers(), null, null);
        HttpsServer server = HttpsServer.create();
        server.setHttpsConfigurator(new HttpsConfigurator(context));
        return new LocalIssuer(server);
    }

    private void respond(HttpExchange exchange) throws IOException {
        requests.incrementAndGet();
        byte[] body = jwks.getBytes(StandardCharsets.UTF_8);
        boolean authorized = requiredAuthorization.isEmpty()
                || requiredAuthorization.equals(exchange.getRequestHeaders().getFirst("Authorization"));
        exchange.sendResponseHeaders(authorized ? status : 401, body.length);
        if (!stalled) {
            exchange.getResponseBody().write(body);
            exchange.close();
        }
    }

    /** Replaces the key. */
    void rotate(String id, KeyPair next) {
        keyId = id;
        key = next;
        jwks = "{\"keys\":["
                + Jwks.json(Jwks.builder().key(next.getPublic()).id(id).build()) + "]}";
    }

    /** Valid settings for this issuer. */
    Config.Builder settings() {
        String scheme = server instanceof HttpsServer ? "https" : "http";
        return Config.builder(new TokenLoginFactory().configKeys())
                .set(TokenLoginFactory.ISSUER, NAME)
                .set(TokenLoginFactory.AUDIENCE, "kvorum")
                .set(
                        TokenLoginFactory.JWKS,
                        scheme + "://127.0.0.1:" + server.getAddress().getPort() + "/keys")
                .set(TokenLoginFactory.ROLES, "reader=reader, writer=writer, admins=root");
    }

    /** The claims of a token for alice that is valid for an hour. */
    JwtBuilder unsigned() {
        return Jwts.builder()
                .header()
                .keyId(keyId)
                .and()
                .issuer(NAME)
                .subject("alice")
                .claim("aud", List.of("other", "kvorum"))
                .claim("exp", inSeconds(3600))
                .claim("groups", List.of("reader", "unmapped"));
    }

    JwtBuilder token() {
        return unsigned().signWith(key.getPrivate());
    }

    static long inSeconds(long seconds) {
        return Instant.now().getEpochSecond() + seconds;
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
