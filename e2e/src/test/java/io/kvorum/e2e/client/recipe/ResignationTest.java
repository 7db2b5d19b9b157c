package io.kvorum.e2e.client.recipe;

import static io.kvorum.e2e.client.recipe.Checks.LONG_TTL;
import static io.kvorum.e2e.client.recipe.Checks.awaitQueue;
import static io.kvorum.e2e.client.recipe.Checks.next;
import static org.assertj.core.api.Assertions.assertThat;

import io.kvorum.client.EtcdClient;
import io.kvorum.client.recipe.Candidacy;
import io.kvorum.client.recipe.LeaderElection;
import io.kvorum.client.recipe.Ownership;
import io.kvorum.server.Kvorum;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Every way of resigning interrupts the elected callback, then stops the work, and only then releases the key. */
final class ResignationTest {
    private final BlockingQueue<String> calls = new LinkedBlockingQueue<>();

    @ParameterizedTest
    @ValueSource(strings = {"leadership", "candidacy"})
    void theSuccessorStartsLast(String closed) {
        try (Kvorum server = Kvorum.embedded().inMemory().port(0).start();
                EtcdClient client = Checks.client(server.clientEndpoint())) {
            LeaderElection election = LeaderElection.of(client, "election").withTtl(LONG_TTL);
            Runnable onLost = () -> calls.add("stopped while the leader is "
                    + election.leader().orElseThrow().value());
            Candidacy ann = election.join("ann", this::work, onLost);
            assertThat(next(calls)).isEqualTo("elected");
            try (Candidacy bo = election.join("bo", term -> calls.add("successor"), () -> {});
                    ann) {
                awaitQueue(client, "election", 2);

                if (closed.equals("leadership")) {
                    ann.leadership().orElseThrow().close();
                } else {
                    ann.close();
                }

                assertThat(election.leader().orElseThrow().value()).isEqualTo("bo");
                assertThat(List.of(next(calls), next(calls), next(calls)))
                        .containsExactly("interrupted", "stopped while the leader is ann", "successor");
            }
        }
    }

    private void work(Ownership unused) {
        calls.add("elected");
        try {
            calls.add(new CountDownLatch(1).await(1, TimeUnit.MINUTES) ? "released" : "timed out");
        } catch (InterruptedException interrupted) {
            calls.add("interrupted");
        }
    }
}
