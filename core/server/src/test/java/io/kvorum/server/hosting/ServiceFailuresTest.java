package io.kvorum.server.hosting;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.kvorum.api.error.KvorumException;
import io.kvorum.api.error.StatusCode;
import io.kvorum.tck.sim.SimulatedRuntime;
import io.kvorum.tck.sim.Simulation;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

final class ServiceFailuresTest {
    private final ServiceFailures failures =
            new ServiceFailures("beat", new SimulatedRuntime(new Simulation(1), "member", Path.of("unused")));
    private final Logger logger = (Logger) LoggerFactory.getLogger(ServiceFailures.class);
    private final ListAppender<ILoggingEvent> log = new ListAppender<>();

    @BeforeEach
    void recordLog() {
        log.start();
        logger.addAppender(log);
        logger.setLevel(Level.WARN);
    }

    @AfterEach
    void restoreLog() {
        logger.detachAppender(log);
        logger.setLevel(null);
    }

    @Test
    void theLogIsLimitedByClassAndPlaceWhateverTheMessage() {
        for (int job = 0; job < 3; job++) {
            failures.onException("beat.Beat/Get", new IllegalStateException("job " + job));
            Exception here = new IOException("job " + job);
            Exception there = new IOException("job " + job);
            for (Exception checked : List.of(here, there)) {
                failures.onException(ServiceFailures.BACKGROUND, new CompletionException(checked));
            }
            failures.onBackgroundError(KvorumException.withText(StatusCode.ABORTED, "job " + job));
        }

        assertThat(log.list)
                .extracting(ILoggingEvent::getFormattedMessage)
                .containsExactly(
                        "the service \"beat\" failed in beat.Beat/Get",
                        "the service \"beat\" failed in background work",
                        "the service \"beat\" failed in background work",
                        "background work of the service \"beat\" failed: job 0");
    }
}
