package io.kvorum.tokenlogin;

import io.kvorum.host.FileText;
import io.kvorum.net.ServerUrl;
import io.kvorum.net.tls.CaTrustManager;
import io.kvorum.net.tls.CertificateNames;
import io.kvorum.net.tls.HttpsSockets;
import io.kvorum.net.tls.PemFile;
import io.kvorum.net.tls.WrongFileException;
import io.kvorum.spi.ComponentException;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.TrustManager;

/**
 * Downloads a JWKS, with limits on time and size. Redirects are not followed. The JDK's newer HTTP client rejects host names with an
 * underscore.
 */
final class JwksUrl implements JwksSource {
    /** For the whole download. Shorter than the time for which a member waits for an authenticator. */
    static final Duration TIMEOUT = Duration.ofSeconds(4);

    private final URI url;
    private final Duration timeout;
    private final Optional<SSLSocketFactory> tls;

    /** Empty for none. Read for each download, because Kubernetes rotates the token. */
    private final String tokenFile;

    JwksUrl(String location, String caFile, String tokenFile, Duration timeout) {
        this.tokenFile = tokenFile;
        this.timeout = timeout;
        url = parse(location);
        tls = caFile.isEmpty() ? Optional.empty() : Optional.of(trusting(caFile).getSocketFactory());
    }

    /** The errors do not quote the URL, which may contain a password. */
    private static URI parse(String location) {
        ServerUrl url;
        try {
            url = ServerUrl.parse(location);
        } catch (IllegalArgumentException invalid) {
            throw new ComponentException("--token-login-jwks is not a valid URL: " + invalid.getMessage());
        }
        if (url.host().isEmpty() || url.hasCredentials()) {
            throw new ComponentException("--token-login-jwks must be a file, or a URL with a host and no user name");
        }
        if (!url.isHttpServer() || !url.isSecure() && !url.isLoopback()) {
            throw new ComponentException(
                    "--token-login-jwks must use https; plain http is allowed only for a loopback address");
        }
        return URI.create(location);
    }

    private static SSLContext trusting(String caFile) {
        try {
            Path file = Path.of(caFile);
            List<X509Certificate> bundle =
                    new PemFile("the file", file, FileText.readBytes(file, BYTES_MAX)).trustedCertificates();
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(null, new TrustManager[] {CaTrustManager.of(bundle)}, null);
            return context;
        } catch (WrongFileException wrong) {
            throw new ComponentException(
                    "cannot read --token-login-ca-file " + caFile + ": " + wrong.getMessage(), wrong);
        } catch (IOException | GeneralSecurityException | IllegalArgumentException failure) {
            throw new ComponentException(
                    "cannot read --token-login-ca-file " + caFile + " (" + failure
                            + "); it must be a CA bundle in PEM format",
                    failure);
        }
    }

    @Override
    public byte[] read() throws IOException {
        HttpURLConnection connection = connection();
        // The connection's timeouts apply to each read, and not to resolving the name.
        FutureTask<byte[]> response = new FutureTask<>(() -> download(connection));
        inBackground(response);
        try {
            return response.get(timeout.toMillis(), TimeUnit.MILLISECONDS);
        } catch (ExecutionException failure) {
            throw failure.getCause() instanceof IOException cause ? cause : new IOException(failure.getCause());
        } catch (TimeoutException late) {
            throw new IOException("no complete response within " + timeout.toSeconds() + " seconds", late);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", interrupted);
        } finally {
            if (response.cancel(true)) {
                inBackground(connection::disconnect); // It may wait for a read in progress.
            }
        }
    }

    private static void inBackground(Runnable task) {
        Thread thread = new Thread(task, "kvorum-jwks");
        thread.setDaemon(true);
        thread.start();
    }

    private HttpURLConnection connection() throws IOException {
        HttpURLConnection connection = (HttpURLConnection) url.toURL().openConnection();
        connection.setInstanceFollowRedirects(false);
        connection.setUseCaches(false);
        connection.setConnectTimeout(2 * (int) timeout.toMillis());
        connection.setReadTimeout(2 * (int) timeout.toMillis());
        connection.setRequestProperty("Accept", "*/*");
        connection.setRequestProperty("Connection", "close");
        if (!tokenFile.isEmpty()) {
            connection.setRequestProperty("Authorization", "Bearer " + token());
        }
        if (connection instanceof HttpsURLConnection secure) {
            secure.setSSLSocketFactory(tls.isPresent() ? tls.get() : HttpsSockets.ofJvm());
        }
        CertificateNames.verifyHostOf(connection);
        return connection;
    }

    private static byte[] download(HttpURLConnection connection) throws IOException {
        try {
            int status = connection.getResponseCode();
            if (status != 200) {
                throw new IOException("the response has HTTP status " + status
                        + (status == 401 || status == 403 ? "; check --token-login-jwks-token-file" : ""));
            }
            InputStream content = connection.getInputStream();
            ByteArrayOutputStream body = new ByteArrayOutputStream();
            byte[] buffer = new byte[8192];
            for (int count = 0; count >= 0 && !Thread.interrupted(); count = content.read(buffer)) {
                body.write(buffer, 0, count);
                if (body.size() > BYTES_MAX) {
                    throw new IOException("the response is larger than 1 MiB");
                }
            }
            return body.toByteArray();
        } finally {
            connection.disconnect();
        }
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

    @Override
    public String toString() {
        return url.getScheme() + "://" + url.getAuthority() + url.getPath();
    }
}
