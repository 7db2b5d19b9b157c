package io.kvorum.benchmarks.endpoint;

import io.grpc.netty.GrpcSslContexts;
import io.grpc.netty.NettyChannelBuilder;
import io.kvorum.api.etcdserverpb.AuthenticateRequest;
import io.kvorum.benchmarks.load.LoadConnections;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import java.io.File;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import java.util.function.IntFunction;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;

/** The command-line options for connecting to a running server. */
public final class EndpointOptions {
    private static final String PASSWORD_VARIABLE = "ETCDCTL_PASSWORD";

    @Option(
            names = "--endpoints",
            split = ",",
            paramLabel = "URL",
            converter = UrlConverter.class,
            description = "The client URLs of a running etcd or Kvorum.")
    private List<URI> urls = List.of();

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

    /** Takes {@code HOST:PORT} for an http URL, as etcdctl does. */
    static final class UrlConverter implements ITypeConverter<URI> {
        @Override
        public URI convert(String text) {
            return URI.create(text.contains("://") ? text : "http://" + text);
        }
    }

    public List<URI> urls() {
        return urls;
    }

    public boolean hasCertificate() {
        return certificate != null;
    }

    /** Throws {@link IllegalArgumentException} if the options contradict each other. */
    public void validate() {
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

    /** Validates the options, and spreads the connections over the endpoints. */
    public Endpoint connect(int connections) {
        if (urls.isEmpty()) {
            throw new IllegalArgumentException(
                    "--endpoints is missing; give the server's URL, such as http://127.0.0.1:2379");
        }
        validate();
        return new Endpoint(new LoadConnections(connections, builders()), login());
    }

    /** Returns the address and the security settings of each connection, by its number. */
    public IntFunction<NettyChannelBuilder> builders() {
        SslContext tls = urls.stream().anyMatch(url -> url.getScheme().equals("https")) ? tls() : null;
        return i -> {
            URI url = urls.get(i % urls.size());
            NettyChannelBuilder builder =
                    NettyChannelBuilder.forTarget("dns:///" + url.getHost() + ":" + url.getPort());
            return url.getScheme().equals("https") ? builder.sslContext(tls) : builder.usePlaintext();
        };
    }

    /** Empty without {@code --user}. */
    public Optional<AuthenticateRequest> login() {
        return Optional.ofNullable(user)
                .map(text -> text.split(":", 2))
                .map(parts -> AuthenticateRequest.newBuilder()
                        .setName(parts[0])
                        .setPassword(
                                parts.length == 2 ? parts[1] : System.getenv().getOrDefault(PASSWORD_VARIABLE, ""))
                        .build());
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
