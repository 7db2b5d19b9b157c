package io.kvorum.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.kvorum.engine.EngineWorld.Node;
import io.kvorum.spi.consensus.SnapshotSink;
import io.kvorum.spi.consensus.SnapshotSource;
import java.nio.ByteBuffer;
import java.util.concurrent.CompletableFuture;

/** Gives the state of one member to another, as consensus does. */
final class SnapshotTransfer {
    private final EngineWorld world;

    private SnapshotTransfer(EngineWorld world) {
        this.world = world;
    }

    static void run(EngineWorld world, long from, long to) {
        new SnapshotTransfer(world).run(world.node(from), world.node(to));
    }

    private void run(Node sender, Node receiver) {
        CompletableFuture<SnapshotSource> written = new CompletableFuture<>();
        onApplyLane(
                sender,
                () -> sender.engine()
                        .machine()
                        .snapshot()
                        .thenAccept(written::complete)
                        .exceptionally(failure -> {
                            written.completeExceptionally(failure);
                            return null;
                        }));
        SnapshotSource source = await(written);
        CompletableFuture<SnapshotSink> begun = new CompletableFuture<>();
        onApplyLane(receiver, () -> begun.complete(receiver.engine().machine().beginInstall(source.meta())));
        SnapshotSink sink = await(begun);
        ByteBuffer chunk = ByteBuffer.allocate(1 << 10);
        while (source.read(sink.received(), chunk) > 0) {
            sink.write(chunk.flip());
            chunk.clear();
        }
        await(sink.seal().toCompletableFuture());
        CompletableFuture<Void> installed = new CompletableFuture<>();
        onApplyLane(receiver, () -> {
            receiver.consensus().skipTo(source.meta().index());
            sink.install().thenAccept(installed::complete);
        });
        await(installed);
        source.close();
    }

    private static void onApplyLane(Node node, Runnable task) {
        node.engine().machine().lane().offer(task);
    }

    private <T> T await(CompletableFuture<T> future) {
        assertThat(world.simulation.runUntil(future::isDone, EngineWorld.PATIENCE))
                .isTrue();
        return future.join();
    }
}
