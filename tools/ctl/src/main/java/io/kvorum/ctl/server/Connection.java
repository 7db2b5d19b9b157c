package io.kvorum.ctl.server;

import io.kvorum.cli.Invocation;
import io.kvorum.cli.Output;
import io.kvorum.client.ClientBuilder;
import io.kvorum.client.EtcdClient;
import io.kvorum.client.TlsOptions;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/**
 * The settings for connecting to servers.
 *
 * @param endpoints with or without a scheme
 * @param dialTime timeout for establishing a connection, in nanoseconds
 * @param pingInterval idle time before a keepalive ping, in nanoseconds
 * @param pingTime timeout for the response to a ping, in nanoseconds
 * @param largestRequest bytes; 0 for 2 MiB
 * @param largestAnswer bytes; 0 for 2 GiB
 * @param user empty to connect without logging in
 * @param token an authentication token that replaces the login; empty for none
 * @param directory against which relative file names are resolved
 * @param environment the caller's variables, which may name a proxy
 */
public record Connection(
        List<String> endpoints,
        long dialTime,
        long pingInterval,
        long pingTime,
        int largestRequest,
        int largestAnswer,
        Tls tls,
        String user,
        String password,
        String token,
        Path directory,
        Map<String, String> environment) {

    /**
     * TLS settings. Names that were not given are empty.
     *
     * @param isPlain whether endpoints without a scheme use plain text, unless another setting requires TLS
     * @param trustsAll whether to skip verification of the server's certificate
     */
    public record Tls(
            String certificate, String key, String authorities, String serverName, boolean isPlain, boolean trustsAll) {

        /** T31: whether endpoints without a scheme use TLS. */
        boolean isWanted() {
            return !isPlain
                    || trustsAll
                    || !certificate.isEmpty()
                    || !key.isEmpty()
                    || !authorities.isEmpty()
                    || !serverName.isEmpty();
        }

        private TlsOptions options(Path directory) {
            if (certificate.isEmpty() != key.isEmpty()) {
                throw new IllegalArgumentException(
                        "KeyFile and CertFile must both be present[key: " + key + ", cert: " + certificate + "]");
            }
            TlsOptions options = TlsOptions.usual();
            if (!certificate.isEmpty()) {
                options = options.withCertificate(existing(directory, certificate), existing(directory, key));
            }
            if (!authorities.isEmpty()) {
                options = options.withAuthorities(existing(directory, authorities));
            }
            if (!serverName.isEmpty()) {
                options = options.withServerName(serverName);
            }
            return trustsAll ? options.withoutVerification() : options;
        }

        private static Path existing(Path directory, String name) {
            Path file = Invocation.file(directory, name);
            if (Files.notExists(file)) {
                throw new IllegalArgumentException("open " + name + ": no such file or directory");
            }
            return file;
        }
    }

    private static final int REQUEST_BYTES = 2 << 20;

    /** Servers close the connections of clients that ping more often. */
    private static final long MIN_PING_INTERVAL = 5_000_000_000L;

    /** Returns a copy with other endpoints. */
    public Connection to(List<String> others) {
        return new Connection(
                others,
                dialTime,
                pingInterval,
                pingTime,
                largestRequest,
                largestAnswer,
                tls,
                user,
                password,
                token,
                directory,
                environment);
    }

    /** Whether endpoints without a scheme use TLS. */
    public boolean usesTls() {
        return tls.isWanted();
    }

    /** The TLS context for HTTPS requests to the servers, which are verified by their host names. */
    public SSLContext tlsContext() {
        return tls.options(directory).context();
    }

    /** Whether verification of the server's certificate is skipped. */
    public boolean trustsAll() {
        return tls.trustsAll;
    }

    /**
     * Creates the client, which connects on its first call.
     *
     * @param retriesUnreachable whether to retry unreachable servers until the timeout expires
     * @param error receives the connection error behind a timeout if {@code retriesUnreachable} is set, and otherwise the warnings of
     *     streams that cannot reconnect; null to discard them
     * @throws ServerFailure if there is no endpoint
     * @throws IllegalArgumentException if a TLS file is unusable
     */
    public Server open(boolean retriesUnreachable, @Nullable Output error) {
        if (endpoints.isEmpty()) {
            throw new ServerFailure("", "etcdclient: no available endpoints");
        }
        ClientBuilder builder = EtcdClient.to(endpoints)
                .connectTimeout(Duration.ofNanos(dialTime))
                .keepAlive(Duration.ofNanos(Math.max(MIN_PING_INTERVAL, pingInterval)), Duration.ofNanos(pingTime))
                .largestAnswer(largestAnswer == 0 ? Integer.MAX_VALUE : largestAnswer)
                .persistent(retriesUnreachable)
                .balanced(false)
                .proxyVariables(environment)
                .user(user, password)
                .token(token)
                .warnings(new WarningPrinter(retriesUnreachable ? null : error));
        if (tls.isWanted()) {
            builder.tls(tls.options(directory));
        }
        return new Server(
                builder.build(),
                largestRequest == 0 ? REQUEST_BYTES : largestRequest,
                retriesUnreachable,
                retriesUnreachable ? error : null);
    }

    private record WarningPrinter(@Nullable Output output) implements Consumer<String> {
        @Override
        public void accept(String warning) {
            if (output != null) {
                output.line("Warning: " + warning);
                output.flush();
            }
        }
    }
}
