package io.kvorum.races;

import static io.kvorum.races.Interleavings.check;
import static io.kvorum.races.Interleavings.concurrently;
import static io.kvorum.races.Interleavings.expect;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kvorum.replication.driver.mail.Mailbox;
import io.kvorum.spi.runtime.MemoryBudget;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

final class QueueRacesIT {
    @Test
    void aMailboxDeliversEachAcceptedItemOnce() {
        check(() -> passItems(1));
    }

    /** Shows that the model checker sees the product's classes: a mailbox allows only one consumer. */
    @Test
    void aSecondConsumerOfAMailboxIsFound() {
        assertThatThrownBy(() -> check(() -> passItems(2)))
                .hasStackTraceContaining("violated: each item is received once");
    }

    /** Each item is one bit, so equal sums mean that none was lost or repeated. */
    private static void passItems(int consumers) throws InterruptedException {
        Mailbox<Integer> mailbox = new Mailbox<>(2);
        AtomicInteger accepted = new AtomicInteger();
        AtomicInteger received = new AtomicInteger();
        offer(mailbox, 1, accepted);

        concurrently(
                () -> offer(mailbox, 4, accepted),
                () -> {
                    offer(mailbox, 16, accepted);
                    if (consumers == 2) {
                        drain(mailbox, received);
                    }
                },
                () -> drain(mailbox, received));

        drain(mailbox, received);
        expect(received.get() == accepted.get(), "each item is received once");
    }

    private static void offer(Mailbox<Integer> mailbox, int item, AtomicInteger accepted) {
        if (mailbox.offer(item)) {
            accepted.addAndGet(item);
        }
    }

    private static void drain(Mailbox<Integer> mailbox, AtomicInteger received) {
        for (Integer item = mailbox.poll(); item != null; item = mailbox.poll()) {
            received.addAndGet(item);
        }
    }

    @Test
    void releasedMemoryGoesToExactlyOneOfTwoWaiters() {
        check(() -> {
            MemoryBudget budget = new MemoryBudget(100);
            AtomicInteger grants = new AtomicInteger();
            budget.takeAnyway(60);

            concurrently(
                    () -> budget.give(60),
                    () -> budget.takeLater(60, grants::incrementAndGet),
                    () -> budget.takeLater(60, grants::incrementAndGet));

            expect(grants.get() == 1 && budget.taken() == 60, "one waiter has the memory");
        });
    }
}
