package io.kvorum.benchmarks.recorder;

import com.google.common.net.HostAndPort;
import io.grpc.netty.GrpcSslContexts;
import io.grpc.netty.NettyServerBuilder;
import io.kvorum.benchmarks.endpoint.Endpoint;
import io.kvorum.benchmarks.endpoint.EndpointOptions;
import io.kvorum.benchmarks.recording.Completeness;
import io.kvorum.benchmarks.recording.Entry;
import io.kvorum.benchmarks.recording.RecordingWriter;
import io.kvorum.spi.volume.VolumeFile;
import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.SslContextBuilder;
import java.io.File;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The command {@code workload record}. */
@Command(
        name = "record",
        sortOptions = false,
        description = {
            "Saves a server's keys, leases and users, and then records the calls that pass through a gRPC proxy, until Ctrl-C or SIGTERM.",
            "Exit status: 0 if the recording is complete, 2 if it is incomplete, 3 after an error."
        })
public final class RecordCommand implements Callable<Integer> {
    private static final int CONNECTIONS = 4;
    private static final long QUEUE_BYTES = 128 << 20;

    @Parameters(paramLabel = "FILE", description = "The recording to create. Keep it as secret as a backup.")
    private Path file = Path.of("");

    @Mixin
    private EndpointOptions source = new EndpointOptions();

    @Option(
            names = "--listen",
            paramLabel = "HOST:PORT",
            description = "The proxy's address (default: ${DEFAULT-VALUE}).")
    private String listen = "127.0.0.1:23790";

    @Option(names = "--listen-cert", paramLabel = "FILE", description = "The proxy's certificate; enables TLS.")
    private @Nullable File certificate;

    @Option(names = "--listen-key", paramLabel = "FILE", description = "Its key, in PKCS #8 format.")
    private @Nullable File key;

    @Option(
            names = "--listen-cacert",
            paramLabel = "FILE",
            description = "Requires client certificates from this CA bundle.")
    private @Nullable File clientCaBundle;

    @Option(
            names = "--seconds",
            description = "Ends the recording after this time. The proxy keeps forwarding until it is stopped.")
    private long seconds = Long.MAX_VALUE;

    @Override
    public Integer call() throws IOException, InterruptedException {
        if (source.urls().size() > 1) {
            throw new IllegalArgumentException("the proxy forwards to one member; give one URL in --endpoints");
        }
        if (seconds <= 0) {
            throw new IllegalArgumentException("--seconds must be positive");
        }
        NettyServerBuilder listener = listener();
        try (Endpoint server = source.connect(CONNECTIONS);
                Recorder recorder = start(server, listener)) {
            // The JVM's own exit status after a signal would not tell whether the recording is complete.
            Runtime.getRuntime()
                    .addShutdownHook(new Thread(() -> Runtime.getRuntime().halt(stop(recorder))));
            System.out.println(
                    "Recording to " + file + ". Point the clients at "
                            + HostAndPort.fromString(listen).getHost() + ":" + recorder.port()
                            + ", and back before you press Ctrl-C.\nThe file holds all keys and values: keep it as secret as a backup.");
            TimeUnit.SECONDS.sleep(seconds);
            if (recorder.finish() == Completeness.COMPLETE) {
                System.out.println("The recording is complete. The proxy keeps forwarding until it is stopped.");
            }
            Thread.sleep(Long.MAX_VALUE);
            return 0;
        }
    }

    private Recorder start(Endpoint server, NettyServerBuilder listener) throws IOException {
        VolumeFile created = RecordingWriter.createFile(file);
        try {
            String userWithoutToken = source.hasCertificate() ? Entry.ADMINISTRATOR : Entry.ANONYMOUS;
            long queueBytes = Math.min(QUEUE_BYTES, Runtime.getRuntime().maxMemory() / 4);
            return new Recorder(server, listener, created, userWithoutToken, queueBytes, System.err::println);
        } catch (IOException | RuntimeException failure) {
            created.close();
            Files.delete(file);
            if (failure instanceof IOException) {
                throw new IOException("cannot start recording to " + file + ": " + failure.getMessage(), failure);
            }
            throw failure;
        }
    }

    private int stop(Recorder recorder) {
        try (recorder) {
            Completeness completeness = recorder.finish();
            boolean complete = completeness == Completeness.COMPLETE;
            System.out.println(file + (complete ? " is complete." : " is incomplete: " + completeness.problem() + "."));
            return complete ? 0 : 2;
        } catch (InterruptedException interrupted) {
            return 2;
        }
    }

    private NettyServerBuilder listener() {
        HostAndPort hostAndPort = HostAndPort.fromString(listen);
        InetSocketAddress address = new InetSocketAddress(hostAndPort.getHost(), hostAndPort.getPortOrDefault(0));
        if (!hostAndPort.hasPort() || address.isUnresolved()) {
            throw new IllegalArgumentException("--listen must be HOST:PORT, with an address of this machine");
        }
        if ((certificate == null) != (key == null) || (certificate == null && clientCaBundle != null)) {
            throw new IllegalArgumentException(
                    "use --listen-cert and --listen-key together; --listen-cacert needs both");
        }
        if (source.hasCertificate() && clientCaBundle == null) {
            throw new IllegalArgumentException(
                    "with --cert, every client of the proxy gets that certificate's access to the server;"
                            + " require client certificates with --listen-cert, --listen-key and --listen-cacert");
        }
        NettyServerBuilder listener = NettyServerBuilder.forAddress(address);
        if (certificate == null) {
            return listener;
        }
        try {
            SslContextBuilder tls = GrpcSslContexts.forServer(certificate, key);
            if (clientCaBundle != null) {
                tls.trustManager(clientCaBundle).clientAuth(ClientAuth.REQUIRE);
            }
            return listener.sslContext(tls.build());
        } catch (SSLException | IllegalArgumentException unusable) {
            throw new IllegalArgumentException(
                    unusable.getMessage() + "; check --listen-cert, --listen-key and --listen-cacert,"
                            + " and convert a key that is not in PKCS #8 format with 'openssl pkey'",
                    unusable);
        }
    }
}
