package io.kvorum.engine.auth;

import static org.assertj.core.api.Assertions.assertThat;

import io.kvorum.api.Reply;
import io.kvorum.api.RequestContext;
import io.kvorum.api.error.KvorumException;
import io.kvorum.spi.runtime.MemoryBudget;
import io.kvorum.tck.ThreadedRuntime;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class PasswordQueueTest {
    @Test
    void theQueueFollowsTheMemoryForClients(@TempDir Path directory) {
        CompletableFuture<Boolean> hash = new CompletableFuture<>();
        AtomicInteger refused = new AtomicInteger();
        Reply<Boolean> reply = new Reply<>() {
            @Override
            public void complete(Boolean accepted) {}

            @Override
            public void fail(KvorumException failure) {
                refused.incrementAndGet();
            }
        };
        PasswordClient client = new PasswordClient(RequestContext.background(Runnable::run), "user");
        try (ThreadedRuntime runtime = new ThreadedRuntime(directory, new MemoryBudget(6 << 20))) {
            PasswordQueue queue = new PasswordQueue(runtime);
            for (int login = 0; login < 3_000; login++) {
                queue.add(client, login, 0, hash::join, reply);
            }
            int refusedAtOnce = refused.get();
            hash.complete(true);

            assertThat(refusedAtOnce).isBetween(1_900, 2_100);
        }
    }
}
