package io.kvorum.engine.watch;

import static org.assertj.core.api.Assertions.assertThat;

import io.kvorum.api.error.StatusCode;
import io.kvorum.spi.client.ClientCall;
import io.kvorum.spi.runtime.MemoryBudget;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** A client that does not read its responses cannot make them pile up. */
class WatchBackpressureTest {
    private final WatchWorld world = new WatchWorld();
    private final MemoryBudget budget = new MemoryBudget(1 << 20);
    private final FakeWatchClient client = world.open(new ClientCall(budget, "client", Runnable::run));

    @Test
    void demandStopsWhileResponsesAreUnreadAndReturnsWhenTheyAreRead() {
        AtomicInteger signals = new AtomicInteger();
        client.stream().onDemand(signals::incrementAndGet);
        client.read(0);
        int sent = 0;
        for (; sent < 1_000 && client.stream().hasDemand(); sent++) {
            client.watch("a");
            world.settle();
        }
        assertThat(client.stream().hasDemand()).isFalse();
        assertThat(budget.taken()).isPositive();
        assertThat(signals).hasValue(0);

        client.read(Long.MAX_VALUE);
        world.settle();
        assertThat(signals).hasValue(1);
        assertThat(client.stream().hasDemand()).isTrue();
        assertThat(client.answers()).hasSize(sent);
        assertThat(budget.taken()).isZero();
    }

    @Test
    void aTransportThatIgnoresDemandIsBoundedByTheBudget() {
        world.guard = (context, key, end) -> "permission denied";
        client.read(0);
        for (int i = 0; i < 5_000; i++) {
            client.watch("a");
            world.settle();
        }
        assertThat(client.failure().status()).isEqualTo(StatusCode.RESOURCE_EXHAUSTED);
        assertThat(budget.taken()).isZero();
    }

    @Test
    void aSinkThatKeepsDrainingIsRefilledWithoutTheWatchLane() {
        Queue<Runnable> eventLoop = new ArrayDeque<>();
        FakeWatchClient reader = world.open(new ClientCall(budget, "reader", eventLoop::add));
        for (int i = 0; i < 5; i++) {
            reader.watch("a");
        }
        world.settle();
        for (int i = 1; i <= 3; i++) {
            reader.read(1);
            eventLoop.remove().run();
            assertThat(reader.answers()).hasSize(i);
        }

        eventLoop.remove().run();
        world.settle();
        assertThat(eventLoop).as("a sink that stays full is not polled").isEmpty();

        reader.read(Long.MAX_VALUE);
        world.settle();
        eventLoop.remove().run();
        assertThat(reader.answers()).hasSize(5);
    }

    @Test
    void unreadEventsDoNotKeepAClientFromCancelling() {
        client.watch("a");
        world.settle();
        client.read(0);
        for (int i = 0; i < 1_000; i++) {
            world.commit("a=" + i);
        }
        assertThat(client.stream().hasDemand()).isTrue();
    }
}
