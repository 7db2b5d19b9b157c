package io.kvorum.engine;

import static io.kvorum.engine.KeyCalls.everything;
import static io.kvorum.engine.KeyCalls.putting;
import static org.assertj.core.api.Assertions.assertThat;

import io.kvorum.api.Kv;
import io.kvorum.api.Lease;
import io.kvorum.api.etcdserverpb.LeaseGrantRequest;
import io.kvorum.api.etcdserverpb.LeaseRevokeRequest;
import io.kvorum.api.mvccpb.KeyValue;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class KeysOnlyTest {
    private final EngineWorld world = EngineWorld.of(1);

    @Test
    void r31_pairsWithoutValueHaveTheLeaseOfTheirRevision() {
        for (long id : List.of(7L, 8L)) {
            world.call(
                    world.node(1).service(Lease.class)::grant,
                    LeaseGrantRequest.newBuilder().setID(id).setTTL(600).build());
        }
        put("a", 7);
        put("b", 0);
        long revision = put("c", 8);
        assertThat(leases(0)).containsExactly(7L, 0L, 8L);

        world.restart(1);
        world.log.lead(world.node(1).id());
        world.run(Duration.ofSeconds(3));
        assertThat(leases(0)).containsExactly(7L, 0L, 8L);

        put("a", 0);
        put("b", 7);
        world.call(
                world.node(1).service(Lease.class)::revoke,
                LeaseRevokeRequest.newBuilder().setID(8).build());
        assertThat(leases(0)).containsExactly(0L, 7L);
        assertThat(leases(revision)).containsExactly(7L, 0L, 8L);
    }

    private long put(String key, long lease) {
        return world.call(
                        world.node(1).service(Kv.class)::put,
                        putting(key, "v").setLease(lease).build())
                .header()
                .revision();
    }

    private List<Long> leases(long revision) {
        List<KeyValue> pairs = world.call(
                        world.node(1).service(Kv.class)::range,
                        everything().setKeysOnly(true).setRevision(revision).build())
                .toMessage()
                .getKvsList();
        assertThat(pairs).allMatch(pair -> pair.getValue().isEmpty());
        return pairs.stream().map(KeyValue::getLease).toList();
    }
}
