package io.kvorum.server.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;

/** C81: a stop comes to its end whatever a part does. */
final class OpenResourcesTest {
    private final List<String> closed = Collections.synchronizedList(new ArrayList<>());
    private final OpenResources resources = new OpenResources();

    @Test
    void partsThatFailOrHangDoNotKeepTheOthersFromBeingClosed() {
        CountDownLatch never = new CountDownLatch(1);
        resources.opened("first", () -> closed.add("first"));
        resources.opened("hanging", Duration.ofMillis(1), never::await);
        resources.opened("second", () -> closed.add("second"));
        resources.opened("failing", () -> {
            throw new IllegalStateException("this part fails on purpose");
        });
        resources.opened("third", () -> closed.add("third"));
        resources.close();
        assertThat(closed).containsExactly("third", "second", "first");
        never.countDown();
    }

    /** A thread needs only microseconds to exit, hence the many attempts. */
    @Test
    void theClosingThreadHasExitedWhenCloseReturns() {
        for (int i = 0; i < 200; i++) {
            AtomicReference<Thread> closer = new AtomicReference<>();
            resources.opened("part", () -> closer.set(Thread.currentThread()));
            resources.close();
            assertThat(closer.get().isAlive()).isFalse();
        }
    }

    @Test
    void whoeverInterruptsTheStopDoesNotShortenIt() {
        resources.opened("first", () -> closed.add("first"));
        Thread.currentThread().interrupt();
        resources.close();
        assertThat(Thread.interrupted()).isTrue();
        assertThat(closed).containsExactly("first");
    }
}
