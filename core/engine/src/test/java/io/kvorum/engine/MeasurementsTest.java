package io.kvorum.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kvorum.api.Kv;
import io.kvorum.api.Maintenance;
import io.kvorum.api.error.KvorumException;
import io.kvorum.api.etcdserverpb.AlarmRequest;
import io.kvorum.api.etcdserverpb.AlarmType;
import io.kvorum.api.etcdserverpb.CompactionRequest;
import io.kvorum.api.etcdserverpb.DefragmentRequest;
import io.kvorum.api.etcdserverpb.HashKVRequest;
import io.kvorum.api.etcdserverpb.HashRequest;
import io.kvorum.api.etcdserverpb.PutRequest;
import io.kvorum.engine.EngineWorld.Answer;
import io.kvorum.spi.MemberId;
import io.kvorum.tck.sim.RecordedMetrics;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** The series that dashboards ask for move when they should (e2e/src/test/rules/http.md §11). */
class MeasurementsTest {
    private final EngineWorld world = EngineWorld.of(2);
    private final EngineWorld.Node node = world.node(1);
    private final RecordedMetrics metrics = node.runtime().metrics();

    @Test
    void appliedCommandsAreTimedByOperationAndSuccess() {
        put("key", "value");
        compact(2);
        assertThatThrownBy(() -> compact(9)).isInstanceOf(KvorumException.class);
        assertThatThrownBy(() -> compact(2)).isInstanceOf(KvorumException.class);

        assertThat(applied("Put", true)).isEqualTo(1);
        assertThat(applied("Put", false)).isZero();
        assertThat(applied("Compaction", false)).isEqualTo(1);
        assertThat(applied("Compaction", true))
                .as("what was compacted already is no failure")
                .isEqualTo(2);
        assertThat(metrics.gauge("etcd_debugging_mvcc_total_put_size_in_bytes")).isEqualTo("keyvalue".length());
    }

    @Test
    void removalsOfCompactedRevisionsAreTimed() {
        put("key", "1");
        put("key", "2");
        assertThat(metrics.gauge("etcd_debugging_mvcc_db_compaction_last")).isZero();
        compact(3);
        world.run(Duration.ofSeconds(1));

        assertThat(metrics.count("etcd_debugging_mvcc_db_compaction_total_duration_milliseconds"))
                .isEqualTo(1);
        assertThat(metrics.count("etcd_debugging_mvcc_db_compaction_pause_duration_milliseconds"))
                .isPositive();
        assertThat(metrics.gauge("etcd_debugging_mvcc_db_compaction_last")).isPositive();
    }

    @Test
    void whatTakesLongInTheStorageIsTimed() {
        Maintenance maintenance = node.service(Maintenance.class);
        world.call(maintenance::defragment, DefragmentRequest.getDefaultInstance());
        world.call(maintenance::hash, HashRequest.getDefaultInstance());
        world.call(maintenance::hashKv, HashKVRequest.getDefaultInstance());
        node.engine().machine().lane().offer(node.engine().machine()::makeDurable);
        world.run(Duration.ofSeconds(1));

        assertThat(metrics.count("etcd_disk_backend_defrag_duration_seconds")).isEqualTo(1);
        assertThat(metrics.gauge("etcd_disk_defrag_inflight")).isZero();
        assertThat(metrics.count("etcd_disk_backend_snapshot_duration_seconds")).isEqualTo(1);
        assertThat(metrics.gauge("etcd_mvcc_db_open_read_transactions")).isZero();
        assertThat(metrics.count("etcd_mvcc_hash_duration_seconds")).isEqualTo(1);
        assertThat(metrics.count("etcd_mvcc_hash_rev_duration_seconds")).isEqualTo(1);
        assertThat(metrics.count("etcd_debugging_snap_save_total_duration_seconds"))
                .isEqualTo(1);
    }

    @Test
    void membersAndAlarmsHaveTheirLines() {
        assertThat(metrics.gauge("etcd_network_known_peers", "Local", "1", "Remote", "1"))
                .isEqualTo(1);
        assertThat(metrics.gauge("etcd_network_known_peers", "Local", "1", "Remote", "2"))
                .isEqualTo(1);
        alarm(AlarmRequest.AlarmAction.ACTIVATE);
        assertThat(metrics.gauge("etcd_debugging_server_alarms", "server_id", "2", "alarm_type", "NOSPACE"))
                .isEqualTo(1);
        alarm(AlarmRequest.AlarmAction.DEACTIVATE);
        assertThat(metrics.gauge("etcd_debugging_server_alarms", "server_id", "2", "alarm_type", "NOSPACE"))
                .isZero();
    }

    @Test
    void r271_idsAreHexadecimalInMetricsAsInTheLog() {
        long id = world.addLearner();
        assertThat(new MemberId(id)).hasToString(Long.toHexString(id));
        assertThat(new MemberId(0xabcL)).hasToString("abc");
        assertThat(metrics.gauge("etcd_network_known_peers", "Local", "1", "Remote", Long.toHexString(id)))
                .isEqualTo(1);
    }

    @Test
    void aRequestThatFailsIsCountedOnce() {
        world.log.lead(null);
        world.run(Duration.ofMillis(100));
        Answer<?> waiting = beginPut();
        world.run(Duration.ofSeconds(1));
        assertThat(failed()).as("it waits for a leader").isZero();
        world.run(Duration.ofSeconds(8));
        assertThat(waiting.isOver()).isTrue();
        assertThat(failed()).isEqualTo(1);
    }

    private long failed() {
        return metrics.count("etcd_server_proposals_failed_total");
    }

    private long applied(String operation, boolean success) {
        return metrics.count(
                "etcd_server_apply_duration_seconds",
                "version",
                "v3",
                "op",
                operation,
                "success",
                Boolean.toString(success));
    }

    private void put(String key, String value) {
        world.call(
                node.service(Kv.class)::put,
                PutRequest.newBuilder()
                        .setKey(EngineWorld.bytes(key))
                        .setValue(EngineWorld.bytes(value))
                        .build());
    }

    private Answer<?> beginPut() {
        PutRequest request =
                PutRequest.newBuilder().setKey(EngineWorld.bytes("key")).build();
        return world.begin(node.service(Kv.class)::put, request, EngineWorld.CALLER);
    }

    private void compact(long revision) {
        world.call(
                node.service(Kv.class)::compact,
                CompactionRequest.newBuilder().setRevision(revision).build());
    }

    private void alarm(AlarmRequest.AlarmAction action) {
        world.call(
                node.service(Maintenance.class)::alarm,
                AlarmRequest.newBuilder()
                        .setAction(action)
                        .setMemberID(2)
                        .setAlarm(AlarmType.NOSPACE)
                        .build());
    }
}
