package io.kvorum.benchmarks.growth;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kvorum.benchmarks.growth.Stopwatch.Timing;
import io.kvorum.benchmarks.load.ClientAddress;
import io.kvorum.benchmarks.load.LoadConnections;
import io.kvorum.server.Kvorum;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("slow")
final class OperationTest {
    private final Kvorum member = Kvorum.embedded().inMemory().port(0).start();

    @AfterAll
    void stop() {
        member.close();
    }

    @Test
    void eachOperationPassesItsChecksAtBothSizes() throws InterruptedException {
        for (Operation operation : Operation.ALL) {
            Map<String, Timing> usual = run(operation.steps(), 3);
            Map<String, Timing> large = run(operation.steps(), 30);

            assertThat(large.keySet()).as(operation.name()).isNotEmpty().isEqualTo(usual.keySet());
        }
    }

    @Test
    void aWrongResponseFailsTheOperation() {
        Operation.Steps withStrayKey = (session, size) -> {
            session.put(2 * size);
            RangeOperations.queue(session, size);
        };

        assertThatThrownBy(() -> run(withStrayKey, 3)).hasMessageContaining("count: expected 1, but got 2");
    }

    @Test
    void theTableShowsGrowthRatiosAndFailures() {
        GrowthTable table = new GrowthTable(List.of("a", "b", "c"));
        table.add("a", 500, Map.of("read", new Timing(0.25, 0)), 5_000, Map.of("read", new Timing(2.5, 2)));
        table.add("b", 500, Map.of("read", new Timing(10, 8)), 5_000, Map.of("read", new Timing(1_234, 800)));

        assertThat(table.markdown().lines().toList().get(2))
                .isEqualTo(
                        "| read | 500 → 5,000 | 0.25 → 2.5 (×10) | 0 → 2 | 10 → 1230 (×120) | 8 → 800 (×100) | failed | failed | 0.002 |  |");
    }

    private Map<String, Timing> run(Operation.Steps steps, int size) throws InterruptedException {
        ClientAddress address =
                new ClientAddress(URI.create(member.clientEndpoint()).getPort(), false, Optional.empty());
        Stopwatch stopwatch = new Stopwatch(List.of(), 0);
        try (Session session = new Session(count -> new LoadConnections(address, count), stopwatch)) {
            steps.run(session, size);
        }
        return stopwatch.timings();
    }
}
