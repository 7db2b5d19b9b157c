package io.kvorum.server;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.sun.management.ThreadMXBean;
import io.kvorum.api.Kv;
import io.kvorum.api.Reply;
import io.kvorum.api.RequestContext;
import io.kvorum.api.answer.PutAnswer;
import io.kvorum.api.answer.RangeAnswer;
import io.kvorum.api.etcdserverpb.PutRequest;
import io.kvorum.api.etcdserverpb.RangeRequest;
import io.kvorum.memory.MemoryPlugin;
import io.kvorum.spi.KvorumPlugin;
import io.kvorum.spi.SpiVersion;
import io.kvorum.spi.config.Config;
import io.kvorum.spi.runtime.Lane;
import io.kvorum.spi.runtime.NodeRuntime;
import io.kvorum.spi.storage.StorageBackend;
import io.kvorum.spi.storage.StorageContext;
import io.kvorum.spi.storage.StorageFactory;
import java.lang.management.ManagementFactory;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** What a call leaves for the collector, from the service to the answer, on all threads together. */
class AllocationTest {
    private static final int CALLS = 5_000;
    private static final long PUT_BYTES_MAX = 4_000;
    private static final long GET_BYTES_MAX = 2_000;

    private static final RequestContext CALLER = RequestContext.background(Runnable::run);
    private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();

    private final CompletableFuture<NodeRuntime> runtime = new CompletableFuture<>();

    @Test
    void aPutAndAGetAllocateWithinTheirBounds() throws Exception {
        try (Kvorum server = Kvorum.embedded()
                .inMemory()
                .plugin(new RuntimeProbe(runtime))
                .setting("storage", "probe")
                .port(0)
                .start()) {
            Kv kv = server.services().find(Kv.class).orElseThrow();
            PutRequest put = PutRequest.newBuilder()
                    .setKey(ByteString.copyFromUtf8("key"))
                    .setValue(ByteString.copyFrom(new byte[256]))
                    .build();
            RangeRequest get = RangeRequest.newBuilder().setKey(put.getKey()).build();
            assertThat(bytesPerCall((Reply<PutAnswer> done) -> kv.put(CALLER, put, done)))
                    .isLessThan(PUT_BYTES_MAX);
            assertThat(bytesPerCall((Reply<RangeAnswer> done) -> kv.range(CALLER, get, done)))
                    .isLessThan(GET_BYTES_MAX);
        }
    }

    /** The second half counts: what is made once is there by then. */
    private <T> long bytesPerCall(Consumer<Reply<T>> call) throws InterruptedException {
        run(call);
        long before = allocated();
        run(call);
        return (allocated() - before) / CALLS;
    }

    /**
     * Consensus is held up until all calls are queued. Otherwise the size of a batch, whose calls share its cost, would
     * depend on the schedule.
     */
    private <T> void run(Consumer<Reply<T>> call) throws InterruptedException {
        CountDownLatch answers = new CountDownLatch(CALLS);
        AtomicReference<Throwable> failure = new AtomicReference<>();
        CompletableFuture<Void> queued = new CompletableFuture<>();
        try {
            holdConsensusUntil(queued);
            for (int i = 0; i < CALLS; i++) {
                call.accept(Reply.of(answer -> answers.countDown(), wrong -> {
                    failure.set(wrong);
                    answers.countDown();
                }));
            }
        } finally {
            queued.complete(null);
        }
        assertThat(answers.await(90, TimeUnit.SECONDS)).isTrue();
        assertThat(failure.get()).isNull();
    }

    private void holdConsensusUntil(CompletableFuture<Void> released) throws InterruptedException {
        CountDownLatch held = new CountDownLatch(1);
        // The runtime returns the existing lane of this name.
        Lane consensus = runtime.join().lane("raft", 1);
        assertThat(consensus.offer(() -> {
                    held.countDown();
                    released.join();
                }))
                .isTrue();
        assertThat(held.await(90, TimeUnit.SECONDS)).isTrue();
    }

    private static long allocated() {
        return Arrays.stream(THREADS.getThreadAllocatedBytes(THREADS.getAllThreadIds()))
                .filter(bytes -> bytes > 0)
                .sum();
    }

    /** The memory storage, which also hands the member's runtime to the test. */
    private record RuntimeProbe(CompletableFuture<NodeRuntime> runtime) implements KvorumPlugin, StorageFactory {
        @Override
        public String name() {
            return "probe";
        }

        @Override
        public int spiVersion() {
            return SpiVersion.CURRENT;
        }

        @Override
        public List<StorageFactory> storageFactories() {
            return List.of(this);
        }

        @Override
        public StorageBackend create(Config config, StorageContext context) {
            runtime.complete(context.runtime());
            return new MemoryPlugin().storageFactories().get(0).create(config, context);
        }
    }
}
