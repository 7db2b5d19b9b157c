package io.kvorum.client;

import io.kvorum.client.http2.Deadline;
import io.kvorum.client.http2.FileSocket;
import io.kvorum.client.http2.Http2Connection;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import org.jspecify.annotations.Nullable;

/**
 * Where a member answers. Immutable.
 *
 * @param name as the user wrote it
 * @param authority host and port, as the member reads them
 */
record Endpoint(String name, String authority, String host, int port, boolean secure) {
    private static final int USUAL_PORT = 2379;

    /** In place of a port where {@code host} is the path of a socket. */
    private static final int FILE = -1;

    /**
     * Reads {@code http://host:port}, {@code https://host:port}, {@code unix://path}, {@code unixs://path} or {@code host:port}.
     *
     * @param tls whether the last form means TLS
     * @throws IllegalArgumentException if it is none of them
     */
    static Endpoint of(String text, boolean tls) {
        if (text.strip().startsWith("unix://") || text.strip().startsWith("unixs://")) {
            String path = text.substring(text.indexOf("://") + 3).strip();
            return new Endpoint(
                    text.strip(), "localhost", path, FILE, text.strip().startsWith("unixs:"));
        }
        String whole = text.contains("://") ? text : (tls ? "https://" : "http://") + text;
        try {
            // Probes that kubeadm wrote have brackets around addresses that need none.
            URI uri = new URI(whole.strip().replaceFirst("//\\[([^:\\]]+)]", "//$1"));
            boolean secure = "https".equals(uri.getScheme());
            if (uri.getHost() != null && uri.getPort() <= 0xffff && (secure || "http".equals(uri.getScheme()))) {
                int port = uri.getPort() < 0 ? USUAL_PORT : uri.getPort();
                return new Endpoint(text.strip(), uri.getHost() + ":" + port, uri.getHost(), port, secure);
            }
        } catch (URISyntaxException wrong) {
            // Said below.
        }
        throw new IllegalArgumentException(
                "\"" + text + "\" is not a valid endpoint: use http://HOST:PORT or https://HOST:PORT");
    }

    /**
     * Connects and greets. Blocks.
     *
     * @param context null if no endpoint of the client is secure
     */
    Http2Connection connect(@Nullable SSLContext context, TlsOptions tls, Deadline deadline) throws IOException {
        if (port == FILE) {
            return greet(new FileSocket(Path.of(host)), context, tls, deadline);
        }
        IOException last = null;
        // Names such as localhost have several addresses, and not all have a server.
        for (InetAddress address : InetAddress.getAllByName(host)) {
            Socket socket = new Socket(Proxy.NO_PROXY);
            try {
                socket.setTcpNoDelay(true);
                socket.connect(new InetSocketAddress(address, port), millis(deadline));
                return greet(socket, context, tls, deadline);
            } catch (IOException failure) {
                socket.close();
                last = failure;
            }
        }
        throw last;
    }

    private Http2Connection greet(Socket socket, @Nullable SSLContext context, TlsOptions tls, Deadline deadline)
            throws IOException {
        try {
            socket.setSoTimeout(millis(deadline));
            Socket speaking = secure ? shake(socket, Objects.requireNonNull(context), tls) : socket;
            return new Http2Connection(speaking, socket, name, authority, secure);
        } catch (IOException | RuntimeException failure) {
            socket.close();
            throw failure;
        }
    }

    private static int millis(Deadline deadline) {
        return (int) Math.max(1, Math.min(Integer.MAX_VALUE, TimeUnit.NANOSECONDS.toMillis(deadline.left())));
    }

    private Socket shake(Socket socket, SSLContext context, TlsOptions tls) throws IOException {
        // A socket in the file system is known by its own name, as to etcd's clients.
        String usual = port == FILE
                ? Path.of(host).getFileName().toString().replaceFirst(":.*", "")
                : host.replaceAll("[\\[\\]]", "");
        String expected = tls.serverName().isEmpty() ? usual : tls.serverName();
        SSLSocket speaking = (SSLSocket) context.getSocketFactory().createSocket(socket, expected, port, true);
        SSLParameters parameters = speaking.getSSLParameters();
        parameters.setApplicationProtocols(new String[] {"h2"});
        if (tls.verified()) {
            parameters.setEndpointIdentificationAlgorithm("HTTPS");
        }
        speaking.setSSLParameters(parameters);
        speaking.startHandshake();
        return speaking;
    }
}
