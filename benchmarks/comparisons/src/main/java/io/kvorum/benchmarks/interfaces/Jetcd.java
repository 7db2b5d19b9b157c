package io.kvorum.benchmarks.interfaces;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Client;
import io.etcd.jetcd.KV;
import io.etcd.jetcd.KeyValue;
import io.etcd.jetcd.op.Cmp;
import io.etcd.jetcd.op.CmpTarget;
import io.etcd.jetcd.op.Op;
import io.etcd.jetcd.options.DeleteOption;
import io.etcd.jetcd.options.GetOption;
import io.etcd.jetcd.options.PutOption;
import io.etcd.jetcd.options.WatchOption;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** jetcd, with the leases and retries that Kvorum's recipes include. */
final class Jetcd implements ClientRows.JavaClient {
    private static final long TTL_SECONDS = 60;

    private final Client client;
    private final KV kv;

    Jetcd(String endpoint) {
        client = Client.builder().endpoints(endpoint).build();
        kv = client.getKVClient();
    }

    @Override
    public void put(String key, String value) throws Exception {
        await(putAsync(key, value));
    }

    @Override
    public CompletableFuture<?> putAsync(String key, String value) {
        return kv.put(bytes(key), bytes(value));
    }

    @Override
    public String get(String key) throws Exception {
        return await(kv.get(bytes(key))).getKvs().get(0).getValue().toString(UTF_8);
    }

    @Override
    public int getPrefix(String prefix) throws Exception {
        return await(kv.get(bytes(prefix), GetOption.builder().isPrefix(true).build())).getKvs().stream()
                .map(pair ->
                        Map.entry(pair.getKey().toString(UTF_8), pair.getValue().toString(UTF_8)))
                .toList()
                .size();
    }

    @Override
    public void deletePrefix(String prefix) throws Exception {
        await(kv.delete(bytes(prefix), DeleteOption.builder().isPrefix(true).build()));
    }

    @Override
    public boolean putIfAbsent(List<String> keys, String value) throws Exception {
        return putIfUnchanged(keys, 0, value);
    }

    private boolean putIfUnchanged(List<String> keys, long modRevision, String value) throws Exception {
        return await(kv.txn()
                        .If(new Cmp(bytes(keys.get(0)), Cmp.Op.EQUAL, CmpTarget.modRevision(modRevision)))
                        .Then(keys.stream()
                                .map(key -> Op.put(bytes(key), bytes(value), PutOption.DEFAULT))
                                .toArray(Op[]::new))
                        .commit())
                .isSucceeded();
    }

    @Override
    public AutoCloseable watch(String prefix, long revision, Runnable listener) {
        WatchOption options =
                WatchOption.builder().isPrefix(true).withRevision(revision).build();
        return client.getWatchClient()
                .watch(bytes(prefix), options, response -> response.getEvents().forEach(event -> listener.run()));
    }

    @Override
    public AutoCloseable lock(String name) throws Exception {
        long lease = await(client.getLeaseClient().grant(TTL_SECONDS)).getID();
        await(client.getLockClient().lock(bytes(name), lease));
        return () -> await(client.getLeaseClient().revoke(lease));
    }

    @Override
    public AutoCloseable campaign(String name) throws Exception {
        long lease = await(client.getLeaseClient().grant(TTL_SECONDS)).getID();
        await(client.getElectionClient().campaign(bytes(name), lease, bytes("candidate")));
        return () -> await(client.getLeaseClient().revoke(lease));
    }

    @Override
    public long increment(String key) throws Exception {
        while (true) {
            Optional<KeyValue> old = await(kv.get(bytes(key))).getKvs().stream().findFirst();
            long next = old.map(pair -> Long.parseLong(pair.getValue().toString(UTF_8)))
                            .orElse(0L)
                    + 1;
            if (putIfUnchanged(List.of(key), old.map(KeyValue::getModRevision).orElse(0L), "" + next)) {
                return next;
            }
        }
    }

    @Override
    public void close() {
        client.close();
    }

    private static <T> T await(CompletableFuture<T> call) throws Exception {
        return call.get(Store.TIMEOUT_SECONDS, TimeUnit.SECONDS);
    }

    private static ByteSequence bytes(String text) {
        return ByteSequence.from(text, UTF_8);
    }
}
