package io.kvorum.transport.netty;

import static org.assertj.core.api.Assertions.assertThat;

import io.kvorum.transport.netty.tls.HandshakeThreads;
import java.lang.management.ManagementFactory;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** A thread needs only microseconds to exit, so each test makes many attempts to find one alive. */
final class ThreadExitTest {
    private static final int ATTEMPTS = 100;

    @Test
    void eventLoopsHaveExitedWhenCloseReturns() throws Exception {
        for (int i = 0; i < ATTEMPTS; i++) {
            Thread thread;
            try (EventLoops loops = new EventLoops(1, false)) {
                thread = threadOf(loops.group());
            }
            assertThat(thread.isAlive()).isFalse();
        }
    }

    @Test
    void anEventLoopThatClosesItsGroupDoesNotWaitForItself() throws Exception {
        try (EventLoops loops = new EventLoops(1, false)) {
            Future<Long> waits = loops.group().submit(() -> {
                long before = waitsOfThisThread();
                loops.close();
                return waitsOfThisThread() - before;
            });

            assertThat(waits.get(1, TimeUnit.MINUTES)).isZero();
        }
    }

    @SuppressWarnings("deprecation") // Java 17 has no threadId()
    private static long waitsOfThisThread() {
        return ManagementFactory.getThreadMXBean()
                .getThreadInfo(Thread.currentThread().getId())
                .getWaitedCount();
    }

    @Test
    void handshakeThreadsHaveExitedWhenCloseReturns() throws Exception {
        for (int i = 0; i < ATTEMPTS; i++) {
            Thread thread;
            try (HandshakeThreads threads = new HandshakeThreads("test")) {
                thread = threadOf(threads);
            }
            assertThat(thread.isAlive()).isFalse();
        }
    }

    private static Thread threadOf(Executor executor) throws Exception {
        return CompletableFuture.supplyAsync(Thread::currentThread, executor).get(1, TimeUnit.MINUTES);
    }
}
