package io.kvorum.ctl.server;

import io.kvorum.client.ClientBuilder;
import io.kvorum.client.EtcdClient;
import io.kvorum.client.TlsOptions;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import javax.net.ssl.SSLContext;

/**
 * How a command reaches its servers.
 *
 * @param endpoints with or without a scheme
 * @param dialTime nanoseconds in which a connection must stand
 * @param pingInterval nanoseconds after which a silent connection is tried
 * @param pingTime nanoseconds in which that must be answered
 * @param largestRequest bytes; 0 for 2 MiB
 * @param largestAnswer bytes; 0 for no limit
 * @param user empty for nobody in particular
 * @param token empty unless it stands for the login
 * @param directory where relative names of files begin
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
        Path directory) {

    /**
     * Files and choices for TLS; names are empty where they are not given.
     *
     * @param isPlain whether endpoints without a scheme are plain text if nothing else asks for TLS
     * @param trustsAll whether any certificate of a server will do
     */
    public record Tls(
            String certificate, String key, String authorities, String serverName, boolean isPlain, boolean trustsAll) {

        /** T31: whether endpoints without a scheme speak TLS. */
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
            Path file = directory.resolve(name);
            if (!Files.exists(file)) {
                throw new IllegalArgumentException("open " + name + ": no such file or directory");
            }
            return file;
        }
    }

    private static final int REQUEST_BYTES = 2 << 20;

    /** Servers close connections of clients that ask more often. */
    private static final long LEAST_SILENCE = 5_000_000_000L;

    /** The same to other endpoints. */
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
                directory);
    }

    /** Whether endpoints without a scheme speak TLS. */
    public boolean usesTls() {
        return tls.isWanted();
    }

    /** What Java needs to read a page of the servers over TLS; servers are known by the name of their host. */
    public SSLContext tlsContext() {
        return tls.options(directory).context();
    }

    /** Whether any certificate of a server will do. */
    public boolean trustsAll() {
        return tls.trustsAll;
    }

    /**
     * Connects with the first call.
     *
     * @param isPatient whether servers that cannot be reached are tried until the time is over
     * @throws ServerFailure if there is no endpoint
     * @throws IllegalArgumentException if a file of TLS cannot be used
     */
    public Server open(boolean isPatient) {
        if (endpoints.isEmpty()) {
            throw new ServerFailure("", "etcdclient: no available endpoints");
        }
        ClientBuilder builder = EtcdClient.to(endpoints)
                .connectTimeout(Duration.ofNanos(dialTime))
                .keepAlive(Duration.ofNanos(Math.max(LEAST_SILENCE, pingInterval)), Duration.ofNanos(pingTime))
                .largestAnswer(largestAnswer == 0 ? Integer.MAX_VALUE : largestAnswer)
                .persistent(isPatient)
                .balanced(false)
                .user(user, password)
                .token(token);
        if (tls.isWanted()) {
            builder.tls(tls.options(directory));
        }
        return new Server(builder.build(), largestRequest == 0 ? REQUEST_BYTES : largestRequest, isPatient);
    }
}
