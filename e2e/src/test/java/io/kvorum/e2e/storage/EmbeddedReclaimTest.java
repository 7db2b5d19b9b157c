package io.kvorum.e2e.storage;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import io.kvorum.e2e.fixtures.Clusters;
import io.kvorum.e2e.fixtures.EmbeddedMembers;
import io.kvorum.e2e.fixtures.GrpcClient;
import io.kvorum.e2e.fixtures.Http;
import io.kvorum.e2e.fixtures.ReclaimTrial;
import io.kvorum.tck.Await;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

/** {@code --auto-reclaim} on three members with the default plug-ins, and what it tells the operator. */
@Tag("deep")
final class EmbeddedReclaimTest {
    private static final List<String> NAMES = List.of("a", "b", "c");

    private final Logger logger = (Logger) LoggerFactory.getLogger("io.kvorum.engine.hold.AutoReclaim");
    private final List<String> warnings = new CopyOnWriteArrayList<>();
    private final AppenderBase<ILoggingEvent> appender = new AppenderBase<>() {
        @Override
        protected void append(ILoggingEvent event) {
            warnings.add(event.getFormattedMessage());
        }
    };

    @BeforeEach
    void recordWarnings() {
        appender.start();
        logger.addAppender(appender);
        logger.setLevel(Level.WARN);
    }

    @AfterEach
    void stopRecording() {
        logger.detachAppender(appender);
        logger.setLevel(null);
    }

    @Test
    void historyNeverFillsTheQuotaAndADeletionEndsAnOutage(@TempDir Path directory) {
        try (EmbeddedMembers members = new EmbeddedMembers(directory, "http", NAMES, (name, builder) -> {
            builder.setting("election-timeout", Clusters.STABLE_ELECTION_TIMEOUT);
            ReclaimTrial.settings(16).forEach(builder::setting);
        })) {
            members.start(NAMES.toArray(String[]::new));
            try (GrpcClient client = new GrpcClient(members.member("a").clientEndpoint())) {
                ReclaimTrial trial = new ReclaimTrial(client, 16);
                trial.overwrite(1_000);
                assertThat(warnings.get(0))
                        .contains("has compacted the history", "--quota-backend-bytes")
                        .containsPattern("remains is at least \\d+ s old");
                assertThat(NAMES)
                        .map(name -> Http.get(members.member(name).clientEndpoint() + "/metrics")
                                .body())
                        .anyMatch(page -> page.matches("(?s).*\nkvorum_auto_reclaim_compactions_total [1-9].*"));
                assertThat(warnings).noneMatch(warning -> warning.contains("live data"));

                trial.fill();
                Await.until(() -> warnings.toString().contains("cannot remove live data"), 60, "the warning");
                trial.deleteAndAwaitWrites();
            }
        }
    }
}
