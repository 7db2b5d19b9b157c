package io.kvorum.journal.postgres;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.kvorum.api.etcdserverpb.HashKVRequest;
import io.kvorum.api.etcdserverpb.RangeRequest;
import io.kvorum.api.etcdserverpb.RangeResponse;
import io.kvorum.client.EtcdClient;
import io.kvorum.client.error.EtcdException;
import io.kvorum.testing.Await;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

/** Clients that put distinct keys, and the check that each acknowledged put took effect exactly once. */
final class Writers implements AutoCloseable {
    private static final int PROGRESS = 50;

    private final Map<String, Long> acknowledged = new ConcurrentHashMap<>();
    private final List<CompletableFuture<Void>> threads = new ArrayList<>();
    private volatile boolean closed;

    /** Starts one client for each endpoint, which fails over to the others. */
    Writers(List<String> endpoints) {
        for (int i = 0; i < endpoints.size(); i++) {
            List<String> rotated = new ArrayList<>(endpoints);
            Collections.rotate(rotated, i);
            String name = "writer" + i;
            threads.add(CompletableFuture.runAsync(() -> write(rotated, name), task -> new Thread(task, name).start()));
        }
    }

    private void write(List<String> endpoints, String name) {
        try (EtcdClient client = EtcdClient.to(endpoints)
                .timeout(Duration.ofSeconds(3))
                .requestIds(true)
                .build()) {
            for (int number = 0; !closed; number++) {
                String key = name + "/" + number;
                try {
                    acknowledged.put(key, client.put(key, key));
                } catch (EtcdException failed) {
                    // Only acknowledged puts must be there
                }
            }
        }
    }

    void awaitProgress() {
        int before = acknowledged.size();
        Await.until(
                Duration.ofSeconds(90),
                () -> acknowledged.size() - before + " writes since " + before,
                () -> acknowledged.size() - before >= PROGRESS);
    }

    /** Stops writing. Each member must have each put at its acknowledged revision, and all must have the same history. */
    void verify(List<String> endpoints) {
        close();
        List<Integer> hashes = new ArrayList<>();
        long revision = acknowledged.values().stream().max(Long::compare).orElseThrow();
        for (String endpoint : endpoints) {
            try (EtcdClient client = EtcdClient.to(List.of(endpoint))
                    .timeout(Duration.ofSeconds(60))
                    .build()) {
                RangeResponse all = client.kv()
                        .range(RangeRequest.newBuilder()
                                .setKey(ByteString.copyFromUtf8("writer"))
                                .setRangeEnd(ByteString.copyFromUtf8("writes"))
                                .setKeysOnly(true)
                                .build());
                assertThat(all.getKvsList()).as("applied once").allMatch(found -> found.getVersion() == 1);
                Map<String, Long> missing = new HashMap<>(acknowledged);
                all.getKvsList()
                        .forEach(found -> missing.remove(found.getKey().toStringUtf8(), found.getModRevision()));
                assertThat(missing)
                        .as("acknowledged puts that %s lacks", endpoint)
                        .isEmpty();
                hashes.add(client.maintenance()
                        .hashKV(HashKVRequest.newBuilder().setRevision(revision).build())
                        .getHash());
            }
        }
        assertThat(hashes).containsOnly(hashes.get(0));
    }

    @Override
    public void close() {
        closed = true;
        threads.forEach(CompletableFuture::join);
    }
}
