package io.kvorum.ctl.metrics;

import io.kvorum.ctl.server.Connection;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLSocketFactory;
import org.jspecify.annotations.Nullable;

/** Reads pages of metrics from servers, with the TLS of a connection to them. Any thread. */
public final class MetricsReader {
    private static final int LARGEST_PAGE = 16 << 20;

    private final Connection connection;
    private final int limitMillis;
    private final @Nullable SSLSocketFactory tls;

    /**
     * @param limitMillis in which a page must come
     * @throws IllegalArgumentException if a file of TLS cannot be used
     */
    public MetricsReader(Connection connection, int limitMillis) {
        this.connection = connection;
        this.limitMillis = limitMillis;
        this.tls = connection.usesTls() ? connection.tlsContext().getSocketFactory() : null;
    }

    /** The address of the page that an endpoint has on its own port. */
    public String address(String endpoint) {
        String url = endpoint.contains("://") ? endpoint : (connection.usesTls() ? "https://" : "http://") + endpoint;
        return url.replaceAll("/+$", "") + "/metrics";
    }

    /** Reads the page at an address. */
    public MetricsPage read(String address) throws IOException {
        HttpURLConnection page;
        try {
            page = (HttpURLConnection) URI.create(address).toURL().openConnection();
        } catch (IllegalArgumentException | ClassCastException wrong) {
            throw new IOException("not an HTTP URL", wrong);
        }
        if (page instanceof HttpsURLConnection secure && tls != null) {
            secure.setSSLSocketFactory(tls);
            if (connection.trustsAll()) {
                secure.setHostnameVerifier((host, session) -> true);
            }
        }
        page.setConnectTimeout(limitMillis);
        page.setReadTimeout(limitMillis);
        if (page.getResponseCode() != HttpURLConnection.HTTP_OK) {
            throw new IOException("status " + page.getResponseCode());
        }
        try (InputStream content = page.getInputStream()) {
            return new MetricsPage(new String(content.readNBytes(LARGEST_PAGE), StandardCharsets.UTF_8));
        }
    }
}
