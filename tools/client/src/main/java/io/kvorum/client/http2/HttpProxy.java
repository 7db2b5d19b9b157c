package io.kvorum.client.http2;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.kvorum.formats.ServerUrl;
import java.io.IOException;
import java.io.InputStream;
import java.net.ConnectException;
import java.net.NoRouteToHostException;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.net.URLDecoder;
import java.net.UnknownHostException;
import java.util.Base64;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** A proxy that opens tunnels with HTTP's {@code CONNECT}. Immutable. */
public final class HttpProxy {
    private static final int RESPONSE_BYTES_MAX = 16 * 1024;

    private final Endpoint address;
    private final String authorization;

    private HttpProxy(Endpoint address, String authorization) {
        this.address = address;
        this.authorization = authorization;
    }

    /**
     * Selects the proxy as grpc-go does: {@code HTTPS_PROXY} applies with and without TLS, but not to a loopback address, a Unix domain
     * socket or a match of {@code NO_PROXY}. A value that is not an HTTP URL selects none.
     */
    public static Optional<HttpProxy> select(Endpoint target, Map<String, String> environment) {
        String value = variable(environment, "HTTPS_PROXY");
        if (!applies(target, environment)) {
            return Optional.empty();
        }
        String text = value.contains("://") ? value : "http://" + value;
        try {
            ServerUrl url = ServerUrl.parse(text);
            int port = url.portOr(url.isSecure() ? 443 : 80);
            String name = url.host() + ":" + port;
            return url.isHttpServer()
                    ? Optional.of(new HttpProxy(
                            new Endpoint(name, name, url.host(), port, false),
                            url.hasCredentials()
                                    ? authorization(URI.create(text).getRawAuthority())
                                    : ""))
                    : Optional.empty();
        } catch (IllegalArgumentException malformed) {
            return Optional.empty();
        }
    }

    /** Adds to the failure of a direct connection that {@code HTTPS_PROXY} was ignored, if so. The value may hold a password. */
    public static IOException explain(IOException failure, Endpoint target, Map<String, String> environment) {
        boolean unreachable = failure instanceof ConnectException
                || failure instanceof UnknownHostException
                || failure instanceof NoRouteToHostException
                || failure instanceof SocketTimeoutException;
        return unreachable
                        && applies(target, environment)
                        && select(target, environment).isEmpty()
                ? new ConnectException(
                        Failures.reason(failure)
                                + "; HTTPS_PROXY was ignored, because it is not an HTTP URL with its special characters percent-encoded")
                : failure;
    }

    private static boolean applies(Endpoint target, Map<String, String> environment) {
        return !variable(environment, "HTTPS_PROXY").isEmpty()
                && !ProxyExemptions.covers(variable(environment, "NO_PROXY"), target);
    }

    private static String variable(Map<String, String> environment, String name) {
        String value = environment.getOrDefault(name, "");
        return (value.isEmpty() ? environment.getOrDefault(name.toLowerCase(Locale.ROOT), "") : value).strip();
    }

    private static String authorization(String authority) {
        String user = authority.substring(0, authority.lastIndexOf('@'));
        String credentials = URLDecoder.decode(user.replace("+", "%2B"), UTF_8) + (user.contains(":") ? "" : ":");
        return "Proxy-Authorization: Basic " + Base64.getEncoder().encodeToString(credentials.getBytes(UTF_8)) + "\r\n";
    }

    /** The proxy's host and port, without its credentials. */
    public Endpoint address() {
        return address;
    }

    /** Turns a connection to the proxy into one to the target, whose name the proxy resolves. Blocks. */
    void openTunnel(Socket socket, Endpoint target) throws IOException {
        String request = "CONNECT " + target.authority() + " HTTP/1.1\r\nHost: " + target.authority() + "\r\n";
        socket.getOutputStream().write((request + authorization + "\r\n").getBytes(UTF_8));
        InputStream in = socket.getInputStream();
        StringBuilder head = new StringBuilder();
        // Byte by byte, because the server's first frame may follow at once.
        while (head.indexOf("\n\r\n", head.length() - 3) < 0 && head.indexOf("\n\n", head.length() - 2) < 0) {
            int next = in.read();
            if (next < 0 || head.length() == RESPONSE_BYTES_MAX) {
                throw new ConnectException("no valid response to CONNECT");
            }
            head.append((char) next);
        }
        String status = head.substring(0, head.indexOf("\n")).replaceAll("[^ -~]", "");
        if (!status.matches("HTTP/1\\.[01] 2\\d\\d\\b.*")) {
            throw new ConnectException("CONNECT was refused with " + status);
        }
    }
}
