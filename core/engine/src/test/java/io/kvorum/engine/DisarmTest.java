package io.kvorum.engine;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.kvorum.api.Kv;
import io.kvorum.api.Maintenance;
import io.kvorum.api.NodeHealth;
import io.kvorum.api.error.KvorumException;
import io.kvorum.api.etcdserverpb.AlarmRequest;
import io.kvorum.api.etcdserverpb.AlarmType;
import io.kvorum.api.etcdserverpb.CompactionRequest;
import io.kvorum.api.etcdserverpb.DeleteRangeRequest;
import io.kvorum.api.etcdserverpb.PutRequest;
import org.junit.jupiter.api.Test;

/** A script ends a NOSPACE alarm and writes, all before the member's next periodic measurement. */
final class DisarmTest {
    private static final ByteString KEY = EngineWorld.bytes("key");

    private final EngineWorld world = EngineWorld.of(1, config -> EngineWorld.withQuota(config, 53_248));
    private final Kv kv = world.node(1).service(Kv.class);

    @Test
    void theFirstWriteSeesTheFreedSpace() {
        fill();
        var deletion = DeleteRangeRequest.newBuilder().setKey(KEY).build();
        long revision = world.call(kv::deleteRange, deletion).header().revision();
        var compaction = CompactionRequest.newBuilder().setRevision(revision).setPhysical(true);
        world.call(kv::compact, compaction.build());
        disarm();

        assertThat(put()).isTrue();
        assertThat(world.node(1).service(NodeHealth.class).alarms()).isEmpty();
    }

    @Test
    void theAlarmReturnsIfNothingWasFreed() {
        fill();
        disarm();

        assertThat(put()).isFalse();
        assertThat(world.node(1).service(NodeHealth.class).alarms()).hasSize(1);
    }

    private void fill() {
        int stored = 0;
        while (stored < 100 && put()) {
            stored++;
        }
        assertThat(world.node(1).service(NodeHealth.class).alarms()).hasSize(1);
    }

    private void disarm() {
        var request = AlarmRequest.newBuilder()
                .setAction(AlarmRequest.AlarmAction.DEACTIVATE)
                .setMemberID(1)
                .setAlarm(AlarmType.NOSPACE);
        world.call(world.node(1).service(Maintenance.class)::alarm, request.build());
    }

    private boolean put() {
        var request = PutRequest.newBuilder().setKey(KEY).setValue(ByteString.copyFrom(new byte[4_096]));
        try {
            world.call(kv::put, request.build());
            return true;
        } catch (KvorumException refused) {
            assertThat(refused).hasMessageContaining("space exceeded");
            return false;
        }
    }
}
