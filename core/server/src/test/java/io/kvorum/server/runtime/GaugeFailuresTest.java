package io.kvorum.server.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.kvorum.spi.runtime.Metrics;
import io.kvorum.tck.sim.SimulatedRuntime;
import io.kvorum.tck.sim.Simulation;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

/** Gauges that throw, or whose thread does not compute them, in simulated time. */
final class GaugeFailuresTest {
    private final Simulation simulation = new Simulation(1);
    private final NodeMetrics metrics =
            new NodeMetrics(new SimulatedRuntime(simulation, "member", Path.of("unused")).clock());
    private final Queue<Runnable> thread = new ArrayDeque<>();
    private final Metrics confined = metrics.confinedTo("the service", thread::add, () -> {});
    private final AtomicInteger computations = new AtomicInteger();
    private final Logger logger = (Logger) LoggerFactory.getLogger(GaugeFailures.class);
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

    private List<String> scrape() {
        return metrics.exposition()
                .lines()
                .filter(line -> !line.startsWith("#"))
                .toList();
    }

    @Test
    void aGaugeThatAlwaysThrowsIsCountedEachTimeAndLoggedOnceAMinute() {
        for (String queue : List.of("a", "b")) {
            metrics.gauge(
                    "depth",
                    "Depth.",
                    () -> {
                        throw new Error("failure " + computations.incrementAndGet());
                    },
                    "queue",
                    queue);
        }
        metrics.gauge("depth", "Depth.", () -> 7, "queue", "c");

        for (int i = 0; i < 4; i++) {
            assertThat(scrape()).containsExactly("depth{queue=\"c\"} 7");
            simulation.runFor(Duration.ofSeconds(25));
        }

        assertThat(metrics.gaugeFailures.count()).isEqualTo(8);
        assertThat(log.list)
                .extracting(event -> event.getThrowableProxy().getMessage())
                .containsExactly("failure 1", "failure 7");
    }

    @Test
    void aLateThreadGivesItsPreviousSampleAndABlockedOneGivesNone() {
        confined.gauge("late", "Late.", computations::incrementAndGet);
        metrics.gauge("other", "Other.", () -> 7);
        assertThat(scrape()).containsExactly("other 7");
        thread.remove().run();

        simulation.runFor(Duration.ofSeconds(119));
        assertThat(scrape()).containsExactly("late 1", "other 7");
        assertThat(metrics.gaugeFailures.count()).isZero();

        simulation.runFor(Duration.ofSeconds(2));
        assertThat(scrape()).containsExactly("other 7");
        assertThat(scrape()).containsExactly("other 7");
        assertThat(metrics.gaugeFailures.count()).isEqualTo(2);
        assertThat(log.list).singleElement().asString().contains("the gauge late", "the service");

        assertThat(thread).as("the tasks of three scrapes").hasSize(1);
        thread.remove().run();
        assertThat(scrape()).containsExactly("late 2", "other 7");
    }

    @Test
    void aReplacedOrInvalidGaugeIsNotComputed() {
        assertThat(scrape()).isEmpty();
        assertThat(thread).isEmpty();
        assertThatThrownBy(() -> confined.gauge("not a name", "Invalid.", computations::incrementAndGet))
                .hasMessageContaining("invalid metric name");
        confined.gauge("size", "Size.", computations::incrementAndGet, "a", "1", "b", "2");
        confined.gauge("size", "Size.", () -> 5, "b", "2", "a", "1");
        scrape();
        thread.remove().run();

        assertThat(scrape()).containsExactly("size{a=\"1\",b=\"2\"} 5");
        assertThat(computations).hasValue(0);
    }
}
