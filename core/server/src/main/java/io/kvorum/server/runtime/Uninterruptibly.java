package io.kvorum.server.runtime;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/** Waits without {@link CompletableFuture#orTimeout}, whose JVM-wide timer thread would keep an embedding application's class loader. */
public final class Uninterruptibly {
    private Uninterruptibly() {}

    /** Returns whether the future completed, normally or not, by this {@link System#nanoTime}. An interrupt stays set. */
    public static boolean await(CompletableFuture<?> future, long deadline) {
        CountDownLatch done = new CountDownLatch(1);
        future.whenComplete((result, failure) -> done.countDown());
        boolean interrupted = false;
        try {
            while (true) {
                try {
                    return done.await(deadline - System.nanoTime(), TimeUnit.NANOSECONDS);
                } catch (InterruptedException postponed) {
                    interrupted = true;
                }
            }
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }
}
