package io.kvorum.benchmarks.compare;

import io.kvorum.archive.format.Archive;
import io.kvorum.archive.recovery.Target;
import io.kvorum.archive.store.ObjectStore;
import io.kvorum.archive.store.ObjectStores;
import io.kvorum.benchmarks.load.Driver;
import io.kvorum.benchmarks.load.LoadConnections;
import io.kvorum.benchmarks.load.Workload;
import io.kvorum.benchmarks.result.Figure;
import io.kvorum.benchmarks.result.Trial;
import io.kvorum.benchmarks.server.MeasuredMember;
import io.kvorum.benchmarks.server.MeasuredServer;
import io.kvorum.benchmarks.server.ServerCommand;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;

/**
 * Kills all members under full load, and reports how old the last archived put was then. That is an upper bound of the loss, because a put
 * carries the time at which it was received, not committed. Kvorum only.
 */
record ArchiveLoss(long keys, double warmupSeconds) implements Trial {
    @Override
    public List<Result> measure(ServerCommand command, PrintWriter progress) throws IOException, InterruptedException {
        try (MeasuredServer server =
                command.withArguments("--archive={dir}/../archive").start()) {
            long killedMilliseconds = killUnderLoad(server);
            for (MeasuredMember member : server.members()) {
                member.awaitEnd();
            }
            return List.of(new Result(
                    "archive-loss", Map.of(Figure.LOST, (double) (killedMilliseconds - archivedUntil(server)))));
        }
    }

    private long killUnderLoad(MeasuredServer server) throws InterruptedException {
        Workload puts = Workload.puts(1000, 100, keys);
        try (LoadConnections connections = server.connect(puts.connections())) {
            // Random jitter varies the time between the last write to the archive and the kill.
            long delay =
                    (long) (warmupSeconds * 1000) + ThreadLocalRandom.current().nextLong(1000);
            CompletableFuture<Long> killed = CompletableFuture.supplyAsync(
                    () -> {
                        server.members().forEach(MeasuredMember::kill);
                        return System.currentTimeMillis();
                    },
                    CompletableFuture.delayedExecutor(delay, TimeUnit.MILLISECONDS));
            new Driver(connections, List.of()).closedLoop(puts, call -> !killed.isDone());
            return killed.join();
        }
    }

    private static long archivedUntil(MeasuredServer server) throws IOException {
        try (ObjectStore store =
                ObjectStores.open(server.directory().resolve("archive").toString())) {
            return Target.LATEST
                    .select(new Archive(store, null).inventories())
                    .end()
                    .wallMilliseconds();
        }
    }
}
