package io.kvorum.e2e.server;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import io.kvorum.client.EtcdClient;
import io.kvorum.e2e.fixtures.TestClients;
import io.kvorum.server.Kvorum;
import io.kvorum.testing.Await;
import io.kvorum.testing.FreePorts;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

/** The first member of an embedded cluster, while the others are not running. */
@Tag("slow")
final class EmbeddedStartupTest {
    private final Map<String, String> members =
            Map.of("a", "http://127.0.0.1:" + FreePorts.next(), "b", "http://127.0.0.1:" + FreePorts.next());
    private final Logger logger = (Logger) LoggerFactory.getLogger("io.kvorum.replication.driver.LeaderWatch");
    private final List<String> logged = new CopyOnWriteArrayList<>();
    private final AppenderBase<ILoggingEvent> recorder = new AppenderBase<>() {
        @Override
        protected void append(ILoggingEvent event) {
            logged.add(event.getLevel() + " " + event.getFormattedMessage());
        }
    };

    @TempDir
    Path directory;

    @BeforeEach
    void record() {
        recorder.start();
        logger.addAppender(recorder);
        logger.setLevel(Level.INFO);
    }

    @AfterEach
    void stopRecording() {
        logger.detachAppender(recorder);
        logger.setLevel(null);
    }

    @Test
    void warnsOnlyAfterTheGracePeriodAndCanBeCancelledAndStartedAgain() {
        CompletableFuture<Kvorum> alone = member("a")
                .setting("heartbeat-interval", "5")
                .setting("election-timeout", "25")
                .startAsync();
        try {
            Await.until(() -> "a warning among " + logged, () -> logged.size() >= 2);
        } finally {
            assertThat(alone.cancel(false)).isTrue();
        }
        assertThat(logged.get(0)).startsWith("INFO waiting for a majority");
        assertThat(logged.get(1)).startsWith("WARN no leader for 60 election timeouts");
        Await.until(
                () -> "the cancelled member to stop",
                () -> Thread.getAllStackTraces().keySet().stream()
                        .noneMatch(thread -> thread.getName().equals("kvorum-start")));

        CompletableFuture<Kvorum> again = member("a").startAsync();
        try (Kvorum second = member("b").start();
                Kvorum first = again.join();
                EtcdClient toFirst = TestClients.forClusterMember(first.clientEndpoint());
                EtcdClient toSecond = TestClients.forClusterMember(second.clientEndpoint())) {
            toFirst.put("key", "value");
            assertThat(toSecond.get("key")).contains("value");
        }
    }

    private Kvorum.Builder member(String name) {
        return Kvorum.embedded().cluster(name, members).dataDirectory(directory.resolve(name));
    }
}
