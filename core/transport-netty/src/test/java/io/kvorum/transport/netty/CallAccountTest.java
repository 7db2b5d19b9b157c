package io.kvorum.transport.netty;

import static org.assertj.core.api.Assertions.assertThat;

import io.kvorum.spi.runtime.MemoryBudget;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class CallAccountTest {
    private final MemoryBudget budget = new MemoryBudget(12_000_000);
    private final ConnectionMemory connection = new ConnectionMemory();
    private final CallAccount account = new CallAccount(budget, connection);
    private final List<String> granted = new ArrayList<>();

    @Test
    void theAnswerTakesOverWhatTheServiceTook() {
        assertThat(account.open(4_000)).isTrue();
        assertThat(connection.awaited()).as("the request").isEqualTo(4_000);
        account.awaitNothing();
        assertThat(account.take(1_000_000)).isTrue();
        account.leave(900_000);
        assertThat(budget.taken()).isEqualTo(900_000);
        assertThat(connection.awaited()).as("the answer").isEqualTo(900_000);
        account.end();
        account.end();
        assertThat(budget.taken()).isZero();
        assertThat(connection.awaited()).isZero();
    }

    @Test
    void anAnswerThatExistsIsCountedEvenIfThereIsNoRoom() {
        budget.tryTake(9_000_000);
        account.leave(5_000_000);
        assertThat(budget.taken()).isEqualTo(14_000_000);
        account.end();
        assertThat(budget.taken()).isEqualTo(9_000_000);
    }

    @Test
    void whoHasAnsweredOrGoneWaitsForNothing() {
        budget.tryTake(9_000_000);
        CallAccount behind = new CallAccount(budget);
        assertThat(account.takeLater(8_000_000, () -> granted.add("gone"))).isTrue();
        assertThat(behind.takeLater(3_000_000, () -> granted.add("behind"))).isTrue();
        account.end();
        assertThat(budget.waiting()).isEqualTo(1);
        budget.give(9_000_000);
        assertThat(granted).containsExactly("behind");
        account.give(1);
        assertThat(account.take(1)).as("after the end").isFalse();
        behind.end();
        assertThat(budget.taken()).isZero();
    }
}
