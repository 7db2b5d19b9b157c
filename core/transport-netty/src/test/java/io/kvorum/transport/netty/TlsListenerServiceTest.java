package io.kvorum.transport.netty;

import static org.assertj.core.api.Assertions.assertThat;

import io.kvorum.api.error.KvorumException;
import io.kvorum.api.rpc.Services;
import io.kvorum.spi.client.ClientTransport;
import io.kvorum.spi.client.Connection;
import io.kvorum.spi.client.ConnectionHandler;
import io.kvorum.spi.client.Endpoint;
import io.kvorum.spi.client.ListenUrls;
import io.kvorum.tck.Await;
import io.kvorum.tck.ThreadedRuntime;
import io.kvorum.tck.certificate.IssuedCertificate;
import io.kvorum.tck.certificate.TestAuthority;
import io.kvorum.tck.client.FixedClientContext;
import io.kvorum.tls.FileIdentity;
import io.kvorum.tls.KeyPairFiles;
import io.kvorum.tls.NamedFile;
import io.kvorum.tls.TlsSettings;
import io.kvorum.tls.TlsVersions;
import io.kvorum.tls.Trust;
import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The start of a listener's connections with mutual TLS, where the client finishes the handshake before the server does. */
@Timeout(300)
@Tag("slow")
final class TlsListenerServiceTest {
    private static final ListenUrls URLS = ListenUrls.setting("urls", "test", 0).parse("tests://127.0.0.1:0");
    private static final int SECONDS = 60;
    private static final int CONNECTIONS = 40;

    private final AtomicInteger handledBytes = new AtomicInteger();
    private ThreadedRuntime runtime;
    private FixedClientContext context;
    private SSLContext clients;
    private ClientTransport transport;

    private record Echo(Connection connection, AtomicInteger handledBytes) implements ConnectionHandler {
        @Override
        public void onBytes(ByteBuffer input) {
            connection.write(new byte[] {input.get()});
            handledBytes.incrementAndGet();
        }

        @Override
        public void onError(KvorumException error) {
            connection.close();
        }
    }

    @BeforeEach
    void issueCertificate(@TempDir Path directory) throws GeneralSecurityException {
        TestAuthority authority = new TestAuthority("authority");
        IssuedCertificate issued = authority.issue("both", "127.0.0.1");
        KeyPairFiles files = new KeyPairFiles(
                new NamedFile("cert", issued.writeCertificate(directory.resolve("cert.pem"))),
                new NamedFile("key", issued.writeKey(directory.resolve("key.pem"))));
        Trust trust = new Trust.Authorities(
                new NamedFile("ca", authority.own().writeCertificate(directory.resolve("ca.pem"))));
        var server = FileIdentity.read(
                new TlsSettings(Optional.of(files), trust, true, Optional.empty(), List.of(), TlsVersions.DEFAULT));
        Endpoint endpoint = new Endpoint("https://127.0.0.1:0", Set.of(Endpoint.Traffic.GRPC), Optional.of(server));
        runtime = new ThreadedRuntime(directory);
        context = new FixedClientContext(runtime, List.of(endpoint), 1024);

        var client = FileIdentity.read(TlsSettings.client(trust).showing(files)).current();
        clients = SSLContext.getInstance("TLS");
        clients.init(
                client.keyManager().stream().toArray(KeyManager[]::new),
                new TrustManager[] {client.trustManager()},
                null);
    }

    @AfterEach
    void stop() {
        transport.close();
        context.close();
        runtime.close();
    }

    @Test
    void lis1_aProtocolCanGreet() throws IOException {
        serve(context.listenAndGreet(URLS, connection -> {
            connection.write(new byte[] {'h'});
            return new Echo(connection, handledBytes);
        }));

        try (Socket client = connect()) {
            assertThat(client.getInputStream().read()).isEqualTo('h');
            client.getOutputStream().write('e');
            assertThat(client.getInputStream().read()).isEqualTo('e');
        }
    }

    @Test
    void lis7_requestsBeforeACloseAreHandled() throws IOException {
        serve(context.listen(URLS, connection -> new Echo(connection, handledBytes)));

        for (int i = 0; i < CONNECTIONS; i++) {
            try (Socket client = connect()) {
                client.getOutputStream().write('r');
            }
        }

        Await.until(() -> handledBytes.get() == CONNECTIONS, SECONDS, "all requests");
    }

    private void serve(ClientTransport created) {
        transport = created;
        transport.bind();
        transport.serve(Services.builder().build());
    }

    private Socket connect() throws IOException {
        int port = URI.create(transport.boundUrls().get(0)).getPort();
        Socket socket = clients.getSocketFactory().createSocket("127.0.0.1", port);
        socket.setTcpNoDelay(true);
        socket.setSoTimeout(SECONDS * 1000);
        return socket;
    }
}
