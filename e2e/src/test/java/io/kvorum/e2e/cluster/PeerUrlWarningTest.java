package io.kvorum.e2e.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.kvorum.server.Kvorum;
import io.kvorum.server.peers.PeerUrlCheck;
import io.kvorum.testing.Await;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

/** A member that has a quorum. {@link NewAddressesIT} covers those that have none. */
final class PeerUrlWarningTest {
    private static final String STORED = "http://127.0.0.1:1";
    private static final String MOVED = "http://127.0.0.1:2";

    private final ListAppender<ILoggingEvent> log = new ListAppender<>();

    @Test
    void onlyAFlagThatDiffersFromTheStoredUrlCausesAWarning(@TempDir Path directory) {
        Logger logger = (Logger) LoggerFactory.getLogger(PeerUrlCheck.class);
        log.start();
        logger.addAppender(log);
        logger.setLevel(Level.WARN); // other tests in this JVM change the root logger
        try {
            advertising(STORED, directory).start().close();
            advertising(STORED, directory).start().close();
            member(directory).start().close();
            try (Kvorum moved = advertising(MOVED, directory).start()) {
                Await.until(() -> "a warning", () -> !warnings().isEmpty());
            }
            assertThat(warnings()).singleElement().asString().contains(STORED, "--peer-urls=" + MOVED);
        } finally {
            logger.detachAppender(log);
            logger.setLevel(null);
        }
    }

    private List<String> warnings() {
        synchronized (log) {
            return log.list.stream().map(ILoggingEvent::getFormattedMessage).toList();
        }
    }

    private static Kvorum.Builder advertising(String url, Path directory) {
        return member(directory)
                .setting("initial-advertise-peer-urls", url)
                .setting("initial-cluster", "default=" + url);
    }

    private static Kvorum.Builder member(Path directory) {
        return Kvorum.embedded()
                .dataDirectory(directory)
                .port(0)
                .setting("wal", "file")
                .setting("wal-file-segment-bytes", "8388608")
                .setting("listen-peer-urls", "http://127.0.0.1:0");
    }
}
