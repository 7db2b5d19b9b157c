package io.kvorum.e2e.client.recipe;

import static com.google.protobuf.ByteString.copyFromUtf8;
import static io.kvorum.e2e.client.recipe.Checks.LONG_TTL;
import static io.kvorum.e2e.client.recipe.Checks.awaitQueue;
import static io.kvorum.e2e.client.recipe.Checks.result;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.kvorum.api.etcdserverpb.DeleteRangeRequest;
import io.kvorum.api.etcdserverpb.LeaseTimeToLiveRequest;
import io.kvorum.api.etcdserverpb.PutRequest;
import io.kvorum.api.etcdserverpb.WatchCreateRequest;
import io.kvorum.api.mvccpb.Event;
import io.kvorum.api.mvccpb.KeyValue;
import io.kvorum.api.v3electionpb.CampaignRequest;
import io.kvorum.api.v3electionpb.LeaderKey;
import io.kvorum.api.v3electionpb.LeaderRequest;
import io.kvorum.api.v3electionpb.ProclaimRequest;
import io.kvorum.api.v3electionpb.ResignRequest;
import io.kvorum.api.v3lockpb.LockRequest;
import io.kvorum.api.v3lockpb.UnlockRequest;
import io.kvorum.client.EtcdClient;
import io.kvorum.client.KeptLease;
import io.kvorum.client.Watcher;
import io.kvorum.client.error.FencedException;
import io.kvorum.client.keys.Entry;
import io.kvorum.client.keys.Keys;
import io.kvorum.client.recipe.DistributedCounter;
import io.kvorum.client.recipe.DistributedLock;
import io.kvorum.client.recipe.Ownership;
import io.kvorum.client.recipe.ServiceRegistry;
import io.kvorum.client.recipe.Subscription;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** {@link EtcdClient#inNamespace}. The keys just outside the namespace are {@code name} and {@code name0}. */
abstract class NamespaceContract extends KeysContract {
    private static final ByteString ZERO = ByteString.copyFrom(new byte[1]);

    private EtcdClient inside() {
        return client.inNamespace(name).inNamespace("/");
    }

    @Test
    void aNamespaceConfinesReadsWritesAndOpenRanges() {
        keys.put(name, "outside");
        keys.put(name + "0", "outside");
        Keys<String, String> confined = Keys.strings(inside());

        confined.put("a", "1");
        result(confined.putAsync("b", "2"));
        assertThat(confined.transaction()
                        .ifValue("a", "1")
                        .put("c", "3")
                        .getPrefix("")
                        .commit()
                        .entries())
                .extracting(Entry::key)
                .containsExactly("a", "b", "c");
        assertThat(confined.transaction()
                        .ifAbsent("a")
                        .otherwise()
                        .delete("c")
                        .commit()
                        .deleted())
                .isOne();
        assertThat(confined.scan("", 1)).extracting(Entry::key).containsExactly("a", "b");
        assertThat(keys.keys(name + "/")).containsExactly(name + "/a", name + "/b");
        PutRequest overwrite = PutRequest.newBuilder()
                .setKey(copyFromUtf8("a"))
                .setPrevKv(true)
                .build();
        assertThat(inside().kv().put(overwrite).getPrevKv().getKey()).isEqualTo(overwrite.getKey());

        DeleteRangeRequest.Builder all =
                DeleteRangeRequest.newBuilder().setRangeEnd(ZERO).setPrevKv(true);
        assertThatThrownBy(() -> inside().kv().deleteRange(all.build())).hasMessageContaining("key is not provided");
        assertThat(inside().kv().deleteRange(all.setKey(ZERO).build()).getPrevKvsList())
                .extracting(KeyValue::getKey)
                .containsExactly(copyFromUtf8("a"), copyFromUtf8("b"));
        assertThat(keys.keys(name)).containsExactly(name, name + "0");
        assertThatThrownBy(() -> client.inNamespace("")).isInstanceOf(IllegalArgumentException.class);
    }

    @Test
    void aNamespaceConfinesWatchesAndTheKeysOfLeases() {
        WatchCreateRequest all = WatchCreateRequest.newBuilder()
                .setRangeEnd(ZERO)
                .setPrevKv(true)
                .build();
        keys.put(name + "/a", "1");
        try (Watcher watcher = inside().watch(all);
                KeptLease lease = inside().keep(LONG_TTL)) {
            List.of(name, name + "0", name + "/a")
                    .forEach(key -> keys.withLease(lease.id()).put(key, "2"));

            Event event = watcher.next().getEvents(0);
            assertThat(List.of(event.getKv().getKey(), event.getPrevKv().getKey()))
                    .containsOnly(copyFromUtf8("a"));
            assertThat(inside().lease()
                            .leaseTimeToLive(LeaseTimeToLiveRequest.newBuilder()
                                    .setID(lease.id())
                                    .setKeys(true)
                                    .build())
                            .getKeysList())
                    .containsExactly(copyFromUtf8("a"));
        }
    }

    @Test
    void aNamespaceConfinesTheLockAndElectionServices() {
        ByteString job = copyFromUtf8("job");
        try (KeptLease lease = client.keep(LONG_TTL)) {
            String key = "job/" + Long.toHexString(lease.id());
            ByteString locked = inside().lock()
                    .lock(LockRequest.newBuilder()
                            .setName(job)
                            .setLease(lease.id())
                            .build())
                    .getKey();
            assertThat(locked.toStringUtf8()).isEqualTo(key);
            assertThat(keys.keys(name)).containsExactly(name + "/" + key);
            inside().lock().unlock(UnlockRequest.newBuilder().setKey(locked).build());
            assertThat(keys.keys(name)).isEmpty();

            LeaderKey leader = inside().election()
                    .campaign(CampaignRequest.newBuilder()
                            .setName(job)
                            .setLease(lease.id())
                            .build())
                    .getLeader();
            inside().election()
                    .proclaim(ProclaimRequest.newBuilder()
                            .setLeader(leader)
                            .setValue(job)
                            .build());
            assertThat(keys.get(name + "/" + key)).contains("job");
            assertThat(inside().election()
                            .leader(LeaderRequest.newBuilder().setName(job).build())
                            .getKv()
                            .getKey())
                    .isEqualTo(locked);
            inside().election()
                    .resign(ResignRequest.newBuilder().setLeader(leader).build());
            assertThat(keys.keys(name)).isEmpty();
        }
    }

    @Test
    void aLockGuardsWritesInEveryNamespaceThatContainsItsKey() throws InterruptedException {
        Ownership held =
                DistributedLock.of(inside(), "a/lock").withTtl(LONG_TTL).lock();
        List<Keys<String, String>> guarded = Stream.of(
                        client, client.inNamespace(name + "/"), inside().inNamespace("a/"))
                .map(view -> Keys.strings(view).guardedBy(held))
                .toList();

        guarded.forEach(view -> view.put(name, "held"));
        held.close();

        assertThat(guarded).allSatisfy(view -> {
            assertThatThrownBy(() -> view.put(name, "released")).isInstanceOf(FencedException.class);
            assertThat(view.get(name)).contains("held");
        });
    }

    /** One client's recipes share a watch stream and batches of additions. */
    @Test
    void recipesOfOneNameInTwoNamespacesAreIndependent() throws InterruptedException {
        List<EtcdClient> views = List.of(client.inNamespace(name + "/a/"), client.inNamespace(name + "/b/"));
        try (Ownership first =
                DistributedLock.of(views.get(0), "lock").withTtl(LONG_TTL).lock()) {
            CompletableFuture<Ownership> waiting;
            try (Ownership second =
                    DistributedLock.of(views.get(1), "lock").withTtl(LONG_TTL).lock()) {
                waiting = DistributedLock.of(views.get(1), "lock")
                        .withTtl(LONG_TTL)
                        .lockAsync();
                awaitQueue(client, name + "/b/lock", 2);
                second.keys().put("state", "b");
            }
            result(waiting).close();
            assertThatThrownBy(() -> Keys.strings(views.get(1)).guardedBy(first))
                    .isInstanceOf(IllegalArgumentException.class)
                    .hasMessageContainingAll(name + "/a/" + first.key(), name + "/b/");
        }

        IntStream.range(0, 20)
                .mapToObj(i -> client.async(
                        () -> DistributedCounter.of(views.get(i % 2), "count").addAndGet(1 + i % 2)))
                .toList()
                .forEach(Checks::result);
        try (Subscription registered =
                        ServiceRegistry.of(views.get(0), "service").register("one", "here");
                ServiceRegistry.Instances instances =
                        ServiceRegistry.of(views.get(0), "service").watch()) {
            assertThat(instances.current()).containsOnlyKeys("one");
            assertThat(keys.getPrefix(name))
                    .extracting(entry -> entry.key().substring(name.length()) + "=" + entry.value())
                    .containsExactly("/a/count=10", "/a/service/one=here", "/b/count=20", "/b/state=b");
        }
    }
}
