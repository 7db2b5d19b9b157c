package io.kvorum.benchmarks.kubernetes;

import java.time.Duration;
import java.util.Iterator;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/** A fixed number of objects that concurrent writers create and then update. Each writer owns a share, so none conflict. */
final class Population {
    private final ObjectWriter writer;
    private final long[] modRevisions;

    Population(ObjectWriter writer, int size) {
        this.writer = writer;
        this.modRevisions = new long[size];
    }

    ObjectWriter writer() {
        return writer;
    }

    /** Writes each object once, unless the condition becomes false. */
    CompletableFuture<Void> writeAll(int writers, BooleanSupplier running) {
        return new Writers(Duration.ZERO, running)
                .start(writers, first -> IntStream.iterate(first, i -> i < modRevisions.length, i -> i + writers));
    }

    /** Updates random objects while the condition holds. Each writer makes one update per interval, if the store is that fast. */
    CompletableFuture<Void> update(int writers, Duration interval, BooleanSupplier running) {
        return new Writers(interval, running).start(writers, first -> {
            int owned = (modRevisions.length - first - 1) / writers + 1;
            return new SplittableRandom(first).ints(0, owned).map(i -> first + i * writers);
        });
    }

    private final class Writers {
        private final long intervalNanos;
        private final BooleanSupplier running;
        private final AtomicLong active = new AtomicLong();
        private final CompletableFuture<Void> done = new CompletableFuture<>();

        Writers(Duration interval, BooleanSupplier running) {
            this.intervalNanos = interval.toNanos();
            this.running = running;
        }

        /** The result fails as soon as one writer does. */
        CompletableFuture<Void> start(int writers, IntFunction<IntStream> indexesOfWriter) {
            int started = Math.min(writers, modRevisions.length);
            active.set(started);
            long now = System.nanoTime();
            for (int first = 0; first < started; first++) {
                next(indexesOfWriter.apply(first).iterator(), now + intervalNanos / started * first);
            }
            return done;
        }

        private void next(Iterator<Integer> indexes, long dueNanos) {
            long early = dueNanos - System.nanoTime();
            if (done.isDone() || !running.getAsBoolean() || !indexes.hasNext()) {
                if (active.decrementAndGet() == 0) {
                    done.complete(null);
                }
            } else if (early > 0) {
                CompletableFuture.delayedExecutor(early, TimeUnit.NANOSECONDS, Runnable::run)
                        .execute(() -> next(indexes, dueNanos));
            } else {
                write(indexes, dueNanos);
            }
        }

        private void write(Iterator<Integer> indexes, long dueNanos) {
            int index = indexes.next();
            writer.write(index, modRevisions[index], 0).whenComplete((revision, failure) -> {
                if (failure != null) {
                    done.completeExceptionally(failure);
                } else {
                    modRevisions[index] = revision;
                    next(indexes, dueNanos + intervalNanos);
                }
            });
        }
    }
}
