package io.kvorum.e2e.examples.fuzz;

import com.google.protobuf.ByteString;
import io.kvorum.api.etcdserverpb.CompactionRequest;
import io.kvorum.api.etcdserverpb.DefragmentRequest;
import io.kvorum.api.etcdserverpb.DeleteRangeRequest;
import io.kvorum.api.etcdserverpb.HashKVRequest;
import io.kvorum.api.etcdserverpb.HashRequest;
import io.kvorum.api.etcdserverpb.LeaseGrantRequest;
import io.kvorum.api.etcdserverpb.RangeRequest;
import io.kvorum.api.etcdserverpb.SnapshotRequest;
import io.kvorum.api.etcdserverpb.SnapshotResponse;
import io.kvorum.api.etcdserverpb.StatusRequest;
import io.kvorum.api.etcdserverpb.WatchCreateRequest;
import io.kvorum.client.AnswerStream;
import io.kvorum.client.EtcdClient;
import io.kvorum.client.Watcher;
import io.kvorum.server.Kvorum;
import io.kvorum.spi.KvorumPlugin;
import io.kvorum.spi.SpiVersion;
import io.kvorum.spi.storage.StorageFactory;
import io.kvorum.spi.wal.WalFactory;
import io.kvorum.storage.mapdb.MapDbPlugin;
import io.kvorum.testing.FreePorts;
import io.kvorum.wal.chronicle.ChroniclePlugin;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/**
 * Real members with recorded storages and logs. They serve writes, reads, watches and maintenance at the same time, restart, and catch up
 * from the leader's log and from its snapshot.
 */
final class MixedLoad implements AutoCloseable {
    private static final Duration TIMEOUT = Duration.ofMinutes(4);
    private static final int KEPT_ENTRIES = 40;
    private static final ByteString FROM = ByteString.copyFromUtf8("key");
    private static final ByteString TO = ByteString.copyFromUtf8("kez");

    private final Path directory;
    private final Situations situations;
    private final Map<String, String> peerUrls = new TreeMap<>();
    private final List<Kvorum> running = new ArrayList<>();

    private MixedLoad(Path directory, Situations situations) {
        this.directory = directory;
        this.situations = situations;
        List.of("a", "b", "c").forEach(name -> peerUrls.put(name, "http://127.0.0.1:" + FreePorts.next()));
    }

    static void run(Path directory, Situations situations) {
        try (MixedLoad load = new MixedLoad(directory, situations)) {
            load.start("a", "b", "c");
            load.running.remove(2).close();
            load.write(0, KEPT_ENTRIES / 4);
            load.close(); // after a restart, the leader has these entries only in its log
            load.start("a", "b");
            load.start("c");
            load.client(2).get("key0");
            load.running.remove(2).close();
            load.writeAndRead();
            load.start("c");
            load.read(load.client(2));
        }
    }

    private void start(String... names) {
        List<CompletableFuture<Kvorum>> starts = new ArrayList<>();
        for (String name : names) {
            starts.add(Kvorum.embedded()
                    .dataDirectory(directory.resolve(name))
                    .cluster(name, peerUrls)
                    .plugin(new Recording(situations))
                    .setting("storage", "recorded")
                    .setting("wal", "recorded")
                    .setting("peer-transport", "memory")
                    .setting("election-timeout", "5000")
                    .setting("row-cache-bytes", "0")
                    .setting("index-checkpoint-bytes", "100000")
                    .setting("snapshot-count", "20")
                    .setting("snapshot-catchup-entries", "" + KEPT_ENTRIES)
                    .startAsync());
        }
        starts.forEach(start -> running.add(inTime(start)));
    }

    private static <T> T inTime(CompletableFuture<T> result) {
        return result.orTimeout(TIMEOUT.toSeconds(), TimeUnit.SECONDS).join();
    }

    /** Repeats requests that an election interrupts. */
    private EtcdClient client(int member) {
        return running.get(member).client().within(TIMEOUT).persistent();
    }

    private void write(int member, int puts) {
        IntStream.range(0, puts).forEach(i -> client(member).put("key" + i * 7 % 50, "v".repeat(i % 5 * 1_000)));
    }

    private void writeAndRead() {
        CompletableFuture<Void> writes =
                CompletableFuture.runAsync(() -> write(1, 8 * KEPT_ENTRIES), task -> new Thread(task).start());
        for (int round = 0; round < 4; round++) {
            read(client(round % 2));
        }
        inTime(writes);
    }

    private void read(EtcdClient client) {
        long first = client.put("key", "first");
        IntStream.range(0, 30).forEach(i -> client.put((i % 3 == 0 ? "key" : "other") + i, "value"));
        RangeRequest range =
                RangeRequest.newBuilder().setKey(FROM).setRangeEnd(TO).build();
        client.kv().range(range);
        client.kv().range(range.toBuilder().setRevision(first).setLimit(3).build());
        client.get("key");
        try (Watcher watcher = client.watch(WatchCreateRequest.newBuilder()
                .setKey(FROM)
                .setRangeEnd(TO)
                .setStartRevision(first)
                .setPrevKv(true)
                .build())) {
            watcher.next(TIMEOUT);
        }
        client.lease().leaseGrant(LeaseGrantRequest.newBuilder().setTTL(600).build());
        client.kv()
                .deleteRange(DeleteRangeRequest.newBuilder()
                        .setKey(FROM)
                        .setPrevKv(true)
                        .build());
        try (AnswerStream<SnapshotResponse> download =
                client.maintenance().snapshot(SnapshotRequest.getDefaultInstance())) {
            download.next();
            client.maintenance().hash(HashRequest.getDefaultInstance());
            client.maintenance().hashKV(HashKVRequest.getDefaultInstance());
            client.kv()
                    .compact(CompactionRequest.newBuilder()
                            .setRevision(first)
                            .setPhysical(true)
                            .build());
            client.maintenance().defragment(DefragmentRequest.getDefaultInstance());
            client.maintenance().status(StatusRequest.getDefaultInstance());
        }
    }

    @Override
    public void close() {
        running.forEach(Kvorum::close);
        running.clear();
    }

    private record Recording(Situations situations) implements KvorumPlugin {
        @Override
        public String name() {
            return "recording";
        }

        @Override
        public int spiVersion() {
            return SpiVersion.CURRENT;
        }

        @Override
        public List<StorageFactory> storageFactories() {
            return List.of(
                    situations.storages(new MapDbPlugin().storageFactories().get(0)));
        }

        @Override
        public List<WalFactory> walFactories() {
            return List.of(situations.logs(new ChroniclePlugin().walFactories().get(1)));
        }
    }
}
