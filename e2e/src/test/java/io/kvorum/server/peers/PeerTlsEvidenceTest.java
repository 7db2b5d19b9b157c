package io.kvorum.server.peers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.kvorum.examples.sameprocess.SameProcessPlugin;
import io.kvorum.server.Kvorum;
import io.kvorum.spi.ComponentException;
import io.kvorum.spi.KvorumPlugin;
import io.kvorum.spi.SpiVersion;
import io.kvorum.spi.config.Config;
import io.kvorum.spi.peer.PeerContext;
import io.kvorum.spi.peer.PeerTransport;
import io.kvorum.spi.peer.PeerTransportFactory;
import io.kvorum.tck.certificate.IssuedCertificate;
import io.kvorum.tck.certificate.TestAuthority;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.slf4j.LoggerFactory;

/** A member does not conclude from its flags that the peer transport verifies certificates. */
@Tag("slow")
@Timeout(90)
final class PeerTlsEvidenceTest {
    private static final String HTTPS = "https://127.0.0.1:0";

    private enum Evidence {
        NONE,
        CLIENT_IDENTITY_ONLY,
        IDENTITY_TAKEN_WHEN_CREATED,
        IDENTITY_TAKEN_WHEN_STARTED,
        DECLARED,
        NO_SOCKETS
    }

    private final Logger logger = (Logger) LoggerFactory.getLogger(PeerParts.class.getPackageName());
    private final ListAppender<ILoggingEvent> log = new ListAppender<>();

    @TempDir
    private Path directory;

    @BeforeEach
    void captureWarnings() {
        log.start();
        logger.addAppender(log);
        logger.setLevel(Level.WARN);
    }

    @AfterEach
    void restoreLogger() {
        logger.detachAppender(log);
        logger.setLevel(null);
    }

    @ParameterizedTest
    @CsvSource({
        "NONE, peer-client-cert-auth, true",
        "CLIENT_IDENTITY_ONLY, peer-client-cert-auth, false",
        "NONE, join, https://127.0.0.1:1"
    })
    void aMemberThatMustVerifyPeersDoesNotStartWithoutEvidence(Evidence evidence, String setting, String value) {
        Kvorum.Builder member = verifying(evidence, HTTPS).setting(setting, value);

        assertThatThrownBy(() -> member.start().close())
                .isInstanceOf(ComponentException.class)
                .hasMessageContainingAll("\"test\"", "setting(\"peer-trusted-ca-file\"");
    }

    @ParameterizedTest
    @EnumSource(
            mode = EnumSource.Mode.EXCLUDE,
            names = {"NONE", "CLIENT_IDENTITY_ONLY"})
    void withEvidenceItStartsWithoutAWarning(Evidence evidence) {
        verifying(evidence, HTTPS)
                .setting("peer-client-cert-auth", "true")
                .start()
                .close();

        assertThat(warnings()).isEmpty();
    }

    /** That is the first step of a move to TLS. */
    @Test
    void certificatesWithoutAnHttpsUrlNeedNoEvidence() {
        verifying(Evidence.NONE, "http://127.0.0.1:0").start().close();

        assertThat(warnings()).isEmpty();
    }

    @Test
    void httpsUrlsAloneCauseAWarning() {
        member(Evidence.NONE, HTTPS).setting("peer-auto-tls", "true").start().close();

        assertThat(warnings()).singleElement().asString().contains("\"test\"", "not verified");
    }

    private List<String> warnings() {
        synchronized (log) {
            return log.list.stream().map(ILoggingEvent::getFormattedMessage).toList();
        }
    }

    private Kvorum.Builder verifying(Evidence evidence, String url) {
        TestAuthority authority = new TestAuthority("peers");
        IssuedCertificate own = authority.issue("member", "127.0.0.1");
        return member(evidence, url)
                .setting(
                        "peer-cert-file",
                        own.writeCertificate(directory.resolve("own.pem")).toString())
                .setting(
                        "peer-key-file",
                        own.writeKey(directory.resolve("key.pem")).toString())
                .setting(
                        "peer-trusted-ca-file",
                        authority
                                .own()
                                .writeCertificate(directory.resolve("ca.pem"))
                                .toString());
    }

    private static Kvorum.Builder member(Evidence evidence, String url) {
        return Kvorum.embedded()
                .inMemory()
                .port(0)
                .plugin(new Transport(evidence))
                .setting("peer-transport", "test")
                .setting("listen-peer-urls", url);
    }

    /** The in-process transport, which claims to have sockets. */
    private record Transport(Evidence evidence) implements KvorumPlugin, PeerTransportFactory {
        @Override
        public String name() {
            return "test";
        }

        @Override
        public int spiVersion() {
            return SpiVersion.CURRENT;
        }

        @Override
        public List<PeerTransportFactory> peerTransportFactories() {
            return List.of(this);
        }

        @Override
        public boolean listensOnSockets() {
            return evidence != Evidence.NO_SOCKETS;
        }

        @Override
        public boolean securesPeers() {
            return evidence == Evidence.DECLARED || PeerTransportFactory.super.securesPeers();
        }

        @Override
        public PeerTransport create(Config config, PeerContext context) {
            if (evidence == Evidence.IDENTITY_TAKEN_WHEN_CREATED) {
                assertThat(context.serverIdentity()).isPresent();
            } else if (evidence == Evidence.CLIENT_IDENTITY_ONLY) {
                assertThat(context.clientIdentity()).isPresent();
            }
            PeerTransport plain =
                    new SameProcessPlugin().peerTransportFactories().get(0).create(config, context);
            return (PeerTransport) Proxy.newProxyInstance(
                    getClass().getClassLoader(), new Class<?>[] {PeerTransport.class}, (proxy, method, arguments) -> {
                        if (method.getName().equals("start") && evidence == Evidence.IDENTITY_TAKEN_WHEN_STARTED) {
                            assertThat(context.serverIdentity()).isPresent();
                        }
                        return method.invoke(plain, arguments);
                    });
        }
    }
}
