package io.kvorum.benchmarks.kubernetes;

import io.grpc.netty.GrpcSslContexts;
import io.grpc.netty.NettyChannelBuilder;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import java.io.File;
import java.net.URI;
import java.util.List;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The command-line options for a cluster that is already running. */
final class EndpointOptions {
    private static final String PASSWORD_VARIABLE = "ETCDCTL_PASSWORD";

    @Option(
            names = "--endpoints",
            split = ",",
            paramLabel = "URL",
            description = "Measures this running cluster instead of starting servers.")
    List<URI> urls = List.of();

    @Option(
            names = "--cacert",
            paramLabel = "FILE",
            description = "CA bundle for https endpoints (default: the JVM's).")
    private @Nullable File caBundle;

    @Option(names = "--cert", paramLabel = "FILE", description = "Client certificate.")
    private @Nullable File certificate;

    @Option(names = "--key", paramLabel = "FILE", description = "Key of the client certificate, in PKCS #8 format.")
    private @Nullable File key;

    @Option(
            names = "--user",
            paramLabel = "NAME[:PASSWORD]",
            description = "Logs in as this user. The password may be in " + PASSWORD_VARIABLE + " instead.")
    private @Nullable String user;

    @Option(
            names = "--prefix",
            description =
                    "Each run writes below a new, random directory under this prefix (default: ${DEFAULT-VALUE}).")
    String prefix = "/kvorum-benchmark/";

    @Option(
            names = "--allow-compaction",
            description =
                    "Compacts the running cluster. This discards the history of ALL its keys, not only the run's.")
    boolean allowCompaction;

    @Option(
            names = "--quota-bytes",
            description = "The cluster's quota, if its status does not report one (default: ${DEFAULT-VALUE}).")
    long quotaBytes = 2L << 30;

    /** @throws IllegalArgumentException if the options contradict each other */
    void validate() {
        boolean tlsFiles = caBundle != null || certificate != null;
        for (URI url : urls) {
            boolean https = "https".equals(url.getScheme());
            if (!(https || "http".equals(url.getScheme())) || url.getHost() == null || url.getPort() < 0) {
                throw new IllegalArgumentException("each of --endpoints must be http://HOST:PORT or https://HOST:PORT");
            }
            if (tlsFiles && !https) {
                throw new IllegalArgumentException("--cacert and --cert need https endpoints");
            }
        }
        if ((certificate == null) != (key == null)) {
            throw new IllegalArgumentException("use --cert and --key together");
        }
        if (user != null && !user.contains(":") && System.getenv(PASSWORD_VARIABLE) == null) {
            throw new IllegalArgumentException(
                    "--user needs a password: use NAME:PASSWORD or set " + PASSWORD_VARIABLE);
        }
    }

    /** Spreads the connections over the endpoints. */
    StoreClient connect() {
        SslContext tls = tls();
        return new StoreClient(i -> {
            URI url = urls.get(i % urls.size());
            NettyChannelBuilder builder =
                    NettyChannelBuilder.forTarget("dns:///" + url.getHost() + ":" + url.getPort());
            return url.getScheme().equals("https") ? builder.sslContext(tls) : builder.usePlaintext();
        });
    }

    /** Does nothing without {@code --user}. */
    void logIn(StoreClient client) {
        if (user != null) {
            String[] parts = user.split(":", 2);
            client.logIn(
                    parts[0], parts.length == 2 ? parts[1] : System.getenv().getOrDefault(PASSWORD_VARIABLE, ""));
        }
    }

    private SslContext tls() {
        try {
            SslContextBuilder builder = GrpcSslContexts.forClient();
            if (caBundle != null) {
                builder.trustManager(caBundle);
            }
            if (certificate != null) {
                builder.keyManager(certificate, key);
            }
            return builder.build();
        } catch (SSLException | IllegalArgumentException unusable) {
            throw new IllegalStateException(
                    unusable.getMessage() + "; check --cacert, --cert and --key, and convert a key that is not in"
                            + " PKCS #8 format with 'openssl pkey'",
                    unusable);
        }
    }
}
