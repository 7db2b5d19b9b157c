package io.kvorum.benchmarks.growth;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kvorum.benchmarks.load.ClientAddress;
import io.kvorum.benchmarks.load.LoadConnections;
import io.kvorum.server.Kvorum;
import java.net.URI;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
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
            Set<String> usual = run(operation.steps(), 3);
            Set<String> large = run(operation.steps(), 30);

            assertThat(large).as(operation.name()).isNotEmpty().isEqualTo(usual);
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

    private Set<String> run(Operation.Steps steps, int size) throws InterruptedException {
        ClientAddress address =
                new ClientAddress(URI.create(member.clientEndpoint()).getPort(), false, Optional.empty());
        Set<String> rows = new HashSet<>();
        Stopwatch stopwatch = new Stopwatch((row, seconds) -> rows.add(row), 0);
        try (Session session = new Session(count -> new LoadConnections(address, count), stopwatch)) {
            steps.run(session, size);
        }
        return rows;
    }
}
