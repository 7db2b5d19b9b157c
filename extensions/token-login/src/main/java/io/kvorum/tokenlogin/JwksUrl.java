package io.kvorum.tokenlogin;

import io.kvorum.formats.FileText;
import io.kvorum.formats.PemText;
import io.kvorum.spi.ComponentException;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.regex.Pattern;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;

/** Downloads a JWKS, with limits on time and size. Redirects are not followed. */
final class JwksUrl implements JwksSource {
    /** For the whole download. Shorter than the time for which a member waits for an authenticator. */
    private static final Duration TIMEOUT = Duration.ofSeconds(4);

    private static final Pattern LOOPBACK = Pattern.compile("localhost|\\[::1]|127(\\.\\d{1,3}){3}");

    private final URI url;
    private final HttpClient client;

    /** Empty for none. Read for each download, because Kubernetes rotates the token. */
    private final String tokenFile;

    JwksUrl(String location, String caFile, String tokenFile) {
        this.tokenFile = tokenFile;
        url = parse(location);
        HttpClient.Builder builder =
                HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).connectTimeout(TIMEOUT);
        client = (caFile.isEmpty() ? builder : builder.sslContext(trusting(caFile))).build();
    }

    /** The errors do not quote the URL, which may contain a password. */
    private static URI parse(String location) {
        URI url;
        try {
            url = new URI(location);
        } catch (URISyntaxException invalid) {
            throw new ComponentException("--token-login-jwks is not a valid URL: " + invalid.getReason());
        }
        if (url.getHost() == null || url.getUserInfo() != null) {
            throw new ComponentException("--token-login-jwks must be a file, or a URL with a host and no user name");
        }
        if (!"https".equals(url.getScheme())
                && !("http".equals(url.getScheme())
                        && LOOPBACK.matcher(url.getHost()).matches())) {
            throw new ComponentException(
                    "--token-login-jwks must use https; plain http is allowed only for a loopback address");
        }
        return url;
    }

    private static SSLContext trusting(String caFile) {
        try {
            KeyStore store = KeyStore.getInstance(KeyStore.getDefaultType());
            store.load(null, null);
            for (Certificate ca : certificates(Path.of(caFile))) {
                store.setCertificateEntry("ca" + store.size(), ca);
            }
            if (store.size() == 0) {
                throw new CertificateException("the file contains no certificate");
            }
            TrustManagerFactory trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
            trust.init(store);
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(null, trust.getTrustManagers(), null);
            return context;
        } catch (IOException | GeneralSecurityException | IllegalArgumentException failure) {
            throw new ComponentException(
                    "cannot read --token-login-ca-file " + caFile + " (" + failure
                            + "); it must be a CA bundle in PEM format",
                    failure);
        }
    }

    private static List<Certificate> certificates(Path file) throws IOException, CertificateException {
        CertificateFactory factory = CertificateFactory.getInstance("X.509");
        List<Certificate> certificates = new ArrayList<>();
        for (PemText.Block block :
                PemText.of(FileText.readBytes(file, BYTES_MAX)).blocks()) {
            if (block.isCertificate() || block.label().equals("PKCS7")) {
                certificates.addAll(factory.generateCertificates(new ByteArrayInputStream(block.content())));
            }
        }
        return certificates;
    }

    @Override
    public byte[] read() throws IOException {
        ByteArrayOutputStream body = new ByteArrayOutputStream();
        Future<HttpResponse<Void>> response = client.sendAsync(
                request(),
                HttpResponse.BodyHandlers.ofByteArrayConsumer(chunk -> chunk.ifPresent(bytes -> append(body, bytes))));
        try {
            int status = response.get(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS).statusCode();
            if (status != 200) {
                throw new IOException("the response has HTTP status " + status
                        + (status == 401 || status == 403 ? "; check --token-login-jwks-token-file" : ""));
            }
            return body.toByteArray();
        } catch (ExecutionException failure) {
            throw new IOException(failure.getCause());
        } catch (TimeoutException late) {
            throw new IOException("no complete response within " + TIMEOUT.toSeconds() + " seconds", late);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", interrupted);
        } finally {
            response.cancel(true); // Closes the connection of an unfinished download.
        }
    }

    private HttpRequest request() throws IOException {
        HttpRequest.Builder request = HttpRequest.newBuilder(url);
        return (tokenFile.isEmpty() ? request : request.header("Authorization", "Bearer " + token())).build();
    }

    private String token() throws IOException {
        String token;
        try {
            token = FileText.read(Path.of(tokenFile), BYTES_MAX).strip();
        } catch (IOException unreadable) {
            throw new IOException("cannot read --token-login-jwks-token-file: " + unreadable, unreadable);
        }
        // Checked here, because the HTTP client's own error would quote the token.
        if (token.isEmpty() || !token.chars().allMatch(character -> character > ' ' && character <= '~')) {
            throw new IOException("--token-login-jwks-token-file " + tokenFile + " must contain exactly one token");
        }
        return token;
    }

    private static void append(ByteArrayOutputStream body, byte[] bytes) {
        if (body.size() + bytes.length > BYTES_MAX) {
            throw new UncheckedIOException(new IOException("the response is larger than 1 MiB"));
        }
        body.writeBytes(bytes);
    }

    @Override
    public String toString() {
        return url.getScheme() + "://" + url.getAuthority() + url.getPath();
    }
}
