package io.kvorum.benchmarks.connection;

import com.google.common.base.Preconditions;
import io.grpc.netty.GrpcSslContexts;
import io.kvorum.api.etcdserverpb.AuthenticateRequest;
import io.kvorum.benchmarks.load.LoadConnections;
import io.kvorum.client.http2.PemFiles;
import io.kvorum.net.ServerUrl;
import io.kvorum.net.UrlLists;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.util.InsecureTrustManagerFactory;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLException;
import javax.net.ssl.TrustManager;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The command-line options for connecting to a running server, as kvorumctl has them. */
public final class EndpointOptions {
    private static final String PASSWORD_VARIABLE = "ETCDCTL_PASSWORD";

    @Option(names = "--endpoints", split = ",", paramLabel = "URL", description = "The URLs of a running server.")
    private List<String> urls = List.of();

    @Option(names = "--cacert", paramLabel = "FILE", description = "CA bundle (default: the JVM's).")
    private @Nullable Path caBundle;

    @Option(names = "--cert", paramLabel = "FILE", description = "Client certificate.")
    private @Nullable Path certificate;

    @Option(names = "--key", paramLabel = "FILE", description = "Key of the client certificate.")
    private @Nullable Path key;

    @Option(
            names = "--insecure-transport",
            arity = "0..1",
            fallbackValue = "true",
            description = "If false, HOST:PORT means TLS even without other TLS options.")
    private boolean plain = true;

    @Option(names = "--insecure-skip-tls-verify", description = "Accepts any server certificate; for tests only.")
    private boolean trustAll;

    @Option(names = "--user", paramLabel = "NAME[:PASSWORD]", description = "Logs in as this user.")
    private @Nullable String user;

    @Option(names = "--password", description = "The password of --user (default: " + PASSWORD_VARIABLE + ").")
    private @Nullable String password;

    private List<Address> addresses = List.of();

    // Each file is read only once, because it may be a pipe.
    private @Nullable TrustManager trust;
    private @Nullable KeyManager keys;

    /** With passwords masked, for messages. */
    public List<String> urls() {
        return UrlLists.rejoined(urls).stream().map(ServerUrl::maskedEndpoint).toList();
    }

    public boolean hasCertificate() {
        return certificate != null;
    }

    /** The client certificate and its key, after {@link #validate}; empty if no endpoint uses them. */
    public Optional<KeyManager> keys() {
        return Optional.ofNullable(keys);
    }

    /** Reads the TLS files. Throws {@link IllegalArgumentException} if they are unusable, or if the options contradict each other. */
    public void validate() {
        Preconditions.checkArgument((certificate == null) == (key == null), "use --cert and --key together");
        login();
        if (addresses.isEmpty()) {
            boolean tlsFiles = caBundle != null || certificate != null;
            var parsed = urls().stream()
                    .map(url -> io.kvorum.client.http2.Endpoint.of(url, tlsFiles || trustAll || !plain))
                    .toList();
            SslContext tls = parsed.stream().anyMatch(url -> url.secure()) ? tls() : null;
            addresses = parsed.stream()
                    .map(url -> new Address(url, url.secure() ? tls : null))
                    .toList();
        }
    }

    /** Returns the address for a connection. Connections are spread over the endpoints by their numbers. */
    public Address address(int connection) {
        Preconditions.checkArgument(
                !urls.isEmpty(), "--endpoints is missing; give the server's URL, such as http://127.0.0.1:2379");
        validate();
        return addresses.get(connection % addresses.size());
    }

    /** Opens connections that do not log in. */
    public LoadConnections open(int count) {
        return new LoadConnections(
                count, i -> address(i).channelBuilder(), i -> address(i).isUnixSocket());
    }

    /** Empty without {@code --user}. */
    public Optional<AuthenticateRequest> login() {
        if (user == null) {
            return Optional.empty();
        }
        String[] parts = password == null ? user.split(":", 2) : new String[] {user, password};
        String secret = parts.length == 2 ? parts[1] : System.getenv(PASSWORD_VARIABLE);
        if (secret == null) {
            throw new IllegalArgumentException(
                    "--user needs a password: use NAME:PASSWORD or set " + PASSWORD_VARIABLE);
        }
        var login = AuthenticateRequest.newBuilder().setName(parts[0]).setPassword(secret);
        return Optional.of(login.build());
    }

    private SslContext tls() {
        try {
            keys = certificate == null || key == null ? null : PemFiles.keyManager(certificate, key);
            return tls(keys);
        } catch (SSLException | IllegalArgumentException unusable) {
            throw new IllegalArgumentException(unusable.getMessage() + "; check --cacert, --cert and --key", unusable);
        }
    }

    /** Verifies the server as the options say, and presents this client certificate, if any. */
    public SslContext tls(@Nullable KeyManager presented) throws SSLException {
        if (trust == null) {
            trust = trustAll
                    ? InsecureTrustManagerFactory.INSTANCE.getTrustManagers()[0]
                    : PemFiles.trustManager(caBundle);
        }
        SslContextBuilder builder = GrpcSslContexts.forClient()
                .endpointIdentificationAlgorithm("HTTPS")
                .trustManager(trust);
        return (presented == null ? builder : builder.keyManager(presented)).build();
    }
}
