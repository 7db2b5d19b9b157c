package io.kvorum.tck.search;

import static org.assertj.core.api.Assertions.assertThat;

import io.kvorum.tck.Await;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class LeaksTest {
    /** Enough repetitions to exceed the tolerated growth even in a short search. */
    private static final int TIMES = 50_000;

    private final Leaks leaks = new Leaks(new Effort());
    private int calls;

    @Test
    void aPoolThatGrowsToItsBoundIsNoLeak() {
        ExecutorService pool = Executors.newFixedThreadPool(100, Thread::new);
        try {
            assertThat(repeat(() -> Await.result(CompletableFuture.runAsync(() -> {}, pool))))
                    .isEmpty();
        } finally {
            pool.shutdown();
        }
    }

    @Test
    void theThreadsAndFilesOfOtherTestsDoNotCount(@TempDir Path elsewhere) throws IOException {
        Path file = Files.createFile(elsewhere.resolve("file"));
        ThreadGroup otherTest = Thread.currentThread().getThreadGroup();
        CompletableFuture<Void> done = new CompletableFuture<>();
        List<FileChannel> files = new ArrayList<>();
        try {
            assertThat(repeat(() -> {
                        if (files.size() < 300) {
                            new Thread(otherTest, done::join).start();
                            files.add(open(file));
                        }
                    }))
                    .isEmpty();
        } finally {
            done.complete(null);
            for (FileChannel open : files) {
                open.close();
            }
        }
    }

    @Test
    void anOperationThatStopsWorkingIsALeak() {
        assertThat(repeat(() -> assertThat(++calls).isLessThanOrEqualTo(126)))
                .hasValueSatisfying(found -> assertThat(found.message()).startsWith("it worked 126 times"));
        assertThat(leaks.isConclusive()).isTrue();
    }

    @Test
    void anOperationThatNeverWorksIsLeftToTheScenarios() {
        assertThat(repeat(() -> assertThat(calls).isPositive())).isPresent();
        assertThat(leaks.isConclusive()).isFalse();
    }

    private Optional<Finding> repeat(Runnable operation) {
        return leaks.run(started -> {
            started.begin("STO-15");
            started.repeat("it", TIMES, operation);
        });
    }

    private static FileChannel open(Path file) {
        try {
            return FileChannel.open(file);
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }
}
