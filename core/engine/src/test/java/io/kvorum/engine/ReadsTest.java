package io.kvorum.engine;

import static io.kvorum.engine.KeyCalls.everything;
import static io.kvorum.engine.KeyCalls.putting;
import static org.assertj.core.api.Assertions.assertThat;

import io.kvorum.api.Lease;
import io.kvorum.api.etcdserverpb.LeaseGrantRequest;
import io.kvorum.api.etcdserverpb.RangeRequest;
import io.kvorum.api.etcdserverpb.RangeRequest.SortOrder;
import io.kvorum.api.etcdserverpb.RangeRequest.SortTarget;
import io.kvorum.api.etcdserverpb.RangeResponse;
import io.kvorum.api.mvccpb.KeyValue;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What a read leaves out of its answer, and what it looks at nevertheless. */
class ReadsTest {
    private final EngineWorld world = EngineWorld.of(1);
    private final KeyCalls keys = new KeyCalls(world, 1);

    ReadsTest() {
        keys.put("a", "3");
        keys.put("b", "1");
        keys.put("c", "2");
    }

    @Test
    void r27_valuesAreSortedThoughOnlyKeysAreShown() {
        world.call(
                world.node(1).service(Lease.class)::grant,
                LeaseGrantRequest.newBuilder().setID(1).setTTL(60).build());
        keys.put(putting("d", "0").setLease(1));
        List<KeyValue> sorted = keys.range(everything()
                        .setSortTarget(SortTarget.VALUE)
                        .setSortOrder(SortOrder.ASCEND)
                        .setKeysOnly(true))
                .getKvsList();

        assertThat(sorted).extracting(pair -> pair.getKey().toStringUtf8()).containsExactly("d", "b", "c", "a");
        assertThat(sorted).allMatch(pair -> pair.getValue().isEmpty());
    }

    @Test
    void r30_whoOnlyCountsIsToldTheNumberWhateverElseItAsksFor() {
        RangeResponse counted = keys.range(everything().setCountOnly(true));
        assertThat(counted.getCount()).isEqualTo(3);
        assertThat(counted.getKvsList()).isEmpty();
        for (RangeRequest.Builder request : List.of(
                everything().setLimit(1),
                everything().setMinModRevision(4),
                everything().setMaxCreateRevision(2).setLimit(2),
                everything().setSortTarget(SortTarget.MOD).setSortOrder(SortOrder.DESCEND))) {
            assertThat(keys.range(request.setCountOnly(true))).isEqualTo(counted);
        }
    }
}
