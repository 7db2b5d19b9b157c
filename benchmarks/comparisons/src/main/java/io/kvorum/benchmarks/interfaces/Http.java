package io.kvorum.benchmarks.interfaces;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.kvorum.benchmarks.load.ClientAddress;
import io.netty.handler.ssl.util.InsecureTrustManagerFactory;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.security.GeneralSecurityException;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocketFactory;

/** Blocking HTTP/1.1 requests to one member, on a connection that is kept open. The member's certificate is not checked. */
final class Http {
    /** The authorization and the body may be empty. */
    record Request(String method, String path, String contentType, String body, String authorization) {}

    private final String origin;
    private final SSLSocketFactory tls;

    Http(ClientAddress address) {
        origin = url(address);
        try {
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(null, InsecureTrustManagerFactory.INSTANCE.getTrustManagers(), null);
            tls = context.getSocketFactory();
        } catch (GeneralSecurityException missing) {
            throw new IllegalStateException("this JVM has no TLS", missing);
        }
    }

    static String url(ClientAddress address) {
        return (address.tls() ? "https" : "http") + "://127.0.0.1:" + address.port();
    }

    /** Passes on the lines of the response until it ends or the predicate accepts one. Throws for a status of 400 or above. */
    void send(Request request, Predicate<String> isLast) throws IOException {
        HttpURLConnection connection = open(request);
        if (connection.getResponseCode() >= HttpURLConnection.HTTP_BAD_REQUEST) {
            InputStream error = Objects.requireNonNullElse(connection.getErrorStream(), InputStream.nullInputStream());
            throw new IOException("%s %s failed with status %d: %s"
                    .formatted(
                            request.method,
                            request.path,
                            connection.getResponseCode(),
                            new String(error.readAllBytes(), UTF_8)));
        }
        BufferedReader lines = new BufferedReader(new InputStreamReader(connection.getInputStream(), UTF_8));
        if (lines.lines().anyMatch(isLast)) {
            connection.disconnect();
            // The next request must not pay for a new connection.
            send(new Request("GET", "/version", "", "", ""), line -> false);
        }
        lines.close();
    }

    private HttpURLConnection open(Request request) throws IOException {
        HttpURLConnection connection =
                (HttpURLConnection) URI.create(origin + request.path).toURL().openConnection(Proxy.NO_PROXY);
        if (connection instanceof HttpsURLConnection secure) {
            secure.setSSLSocketFactory(tls);
        }
        connection.setReadTimeout((int) TimeUnit.SECONDS.toMillis(Store.TIMEOUT_SECONDS));
        connection.setRequestMethod(request.method);
        connection.setRequestProperty("Accept", "*/*");
        if (!request.authorization.isEmpty()) {
            connection.setRequestProperty("Authorization", request.authorization);
        }
        if (!request.body.isEmpty()) {
            connection.setRequestProperty("Content-Type", request.contentType);
            connection.setDoOutput(true);
            connection.getOutputStream().write(request.body.getBytes(UTF_8));
        }
        return connection;
    }
}
