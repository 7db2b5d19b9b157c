package io.kvorum.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kvorum.api.Maintenance;
import io.kvorum.api.NodeHealth;
import io.kvorum.api.RequestContext;
import io.kvorum.api.Watch;
import io.kvorum.api.answer.WatchAnswer;
import io.kvorum.api.etcdserverpb.AlarmMember;
import io.kvorum.api.etcdserverpb.AlarmRequest;
import io.kvorum.api.etcdserverpb.AlarmType;
import io.kvorum.api.etcdserverpb.WatchRequest;
import io.kvorum.engine.config.CompactionPace;
import io.kvorum.engine.config.EngineConfig;
import io.kvorum.engine.config.HistoryRetention;
import io.kvorum.engine.config.Limits;
import io.kvorum.spi.MemberId;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** {@code --auto-reclaim} with a quota of 1 MiB, and values of a hundredth of that. */
final class AutoReclaimTest {
    private static final long QUOTA = 1 << 20;
    private static final String VALUE = "v".repeat(10_400);
    private static final Duration RETENTION = Duration.ofSeconds(2);

    private EngineWorld world;
    private KeyCalls keys;

    @Test
    void withoutTheFlagTheHistoryAndTheAlarmStay() {
        start(1, config -> EngineWorld.withQuota(config, QUOTA));
        assertThatThrownBy(() -> overwrite(110)).hasMessageContaining("database space exceeded");
        world.run(Duration.ofMinutes(1));
        assertThat(compactRevision()).isNegative();

        keys.compact(keys.revision());
        world.run(Duration.ofMinutes(1));
        assertThat(alarms()).containsExactly(alarm(1, AlarmType.NOSPACE));
    }

    @Test
    void aDeletionEndsAnOutageThatLiveKeysHaveCaused() {
        start(3, reclaiming(QUOTA, Long.MAX_VALUE, RETENTION));
        fill();
        keys.delete("k0");
        world.run(Duration.ofSeconds(20));
        long compactions = compactions();
        world.run(Duration.ofSeconds(20));
        assertThat(alarms()).as("too little room").containsExactly(alarm(1, AlarmType.NOSPACE));
        assertThat(compactions()).isEqualTo(compactions);

        deleteAll();
        world.run(RETENTION.plusSeconds(4));
        assertThat(alarms()).isEmpty();
        overwrite(200);
    }

    @Test
    void aDeletionIsReclaimedBeforeWritersReturnToANearlyFullStore() {
        start(1, reclaiming(QUOTA, Long.MAX_VALUE, RETENTION));
        IntStream.range(0, 90).forEach(i -> put("k" + i));
        world.run(Duration.ofSeconds(10));
        deleteAll();
        world.run(Duration.ofSeconds(10));

        IntStream.range(0, 60).forEach(i -> keys.put("k" + i, VALUE));
    }

    @Test
    void aLargerQuotaEndsTheOutageAndRemovesNothing() {
        start(1, reclaiming(QUOTA, Long.MAX_VALUE, Duration.ofHours(1)));
        fill();
        world.makeDurable(1);
        world.restart(1, reclaiming(2 * QUOTA, Long.MAX_VALUE, RETENTION), List.of());
        world.log.lead(new MemberId(1));
        world.run(Duration.ofSeconds(10));

        assertThat(alarms()).isEmpty();
        assertThat(compactRevision()).isNegative();
    }

    @Test
    void aFreedDiskEndsTheOutage() {
        start(1, reclaiming(Limits.NO_QUOTA, Long.MAX_VALUE, RETENTION));
        world.usableDiskBytes = storage -> RowsOnDisk.RESERVE_BYTES - 1;
        world.run(Duration.ofSeconds(1));
        assertThatThrownBy(() -> put("k")).hasMessageContaining("database space exceeded");
        world.run(Duration.ofSeconds(10));
        assertThat(alarms()).hasSize(1);

        world.usableDiskBytes = storage -> RowsOnDisk.RESERVE_BYTES + (8 << 20);
        world.run(Duration.ofSeconds(3));
        put("k");
    }

    @Test
    void afterARestartAllHistoryIsWithinTheRetention() {
        start(1, config -> EngineWorld.withQuota(config, QUOTA));
        assertThatThrownBy(() -> overwrite(110)).hasMessageContaining("database space exceeded");
        world.run(Duration.ofMinutes(1));
        world.makeDurable(1);
        world.restart(1, reclaiming(QUOTA, Long.MAX_VALUE, Duration.ofSeconds(30)), List.of());
        world.log.lead(new MemberId(1));
        world.run(Duration.ofSeconds(29));
        assertThat(compactRevision()).isNegative();

        world.run(Duration.ofSeconds(6));
        put("k");
        assertThat(compactRevision()).as("only the oldest history").isBetween(25L, 50L);
    }

    @Test
    void corruptAndAnOperatorsAlarmWithoutAMemberIdStay() {
        start(3, reclaiming(QUOTA, Long.MAX_VALUE, RETENTION));
        List<AlarmMember> staying = List.of(alarm(0, AlarmType.NOSPACE), alarm(2, AlarmType.CORRUPT));
        // A restored snapshot has the alarms of another cluster's members.
        raise(alarm(7, AlarmType.NOSPACE));
        raise(alarm(2, AlarmType.NOSPACE));
        staying.forEach(this::raise);
        world.run(Duration.ofSeconds(10));

        assertThat(alarms()).containsExactlyInAnyOrderElementsOf(staying);
    }

    @Test
    void theAlarmOfAMemberWithoutTheFlagEndsToo() {
        start(
                2,
                config -> config.member().id().value() == 1
                        ? reclaiming(QUOTA, Long.MAX_VALUE, RETENTION).apply(config)
                        : config);
        raise(alarm(1, AlarmType.NOSPACE));
        raise(alarm(2, AlarmType.NOSPACE));
        world.run(Duration.ofSeconds(10));

        assertThat(alarms()).isEmpty();
    }

    @Test
    void aFollowerCompactsAndDisarmsWithAuthenticationEnabled() {
        start(
                3,
                config -> config.member().id().value() == 2
                        ? reclaiming(QUOTA, Long.MAX_VALUE, RETENTION).apply(config)
                        : EngineWorld.withQuota(config, QUOTA));
        UsersWorld users = new UsersWorld(world);
        raise(alarm(2, AlarmType.NOSPACE));
        users.enable();
        world.run(Duration.ofSeconds(3));
        RequestContext root = users.as("root");

        for (int i = 0; i < 200; i++) {
            world.call(keys.kv()::put, KeyCalls.putting("k", VALUE).build(), root);
            world.run(Duration.ofMillis(100));
        }
        assertThat(compactions()).isPositive();
    }

    @Test
    void theKeyIndexStaysBelowTheMemoryLimit() {
        start(1, reclaiming(Limits.NO_QUOTA, 32 << 10, RETENTION));
        for (int i = 0; i < 10_000; i++) {
            keys.put("k" + i % 10, "");
            world.run(Duration.ofMillis(10));
        }

        assertThat(compactions()).isPositive();
    }

    @Test
    void aSlowWatcherDoesNotProlongAnOutage() {
        start(1, reclaiming(QUOTA, Long.MAX_VALUE, Duration.ofSeconds(20)));
        StreamAnswers<WatchAnswer> watcher = new StreamAnswers<>();
        watcher.room = 1;
        world.node(1)
                .service(Watch.class)
                .open(EngineWorld.CALLER, watcher)
                .request(WatchRequest.newBuilder()
                        .setCreateRequest(WatchedMember.ofPrefix("k"))
                        .build());
        world.simulation.settle();
        IntStream.range(0, 1_500).forEach(i -> keys.put("k", ""));
        assertThatThrownBy(() -> IntStream.range(0, 110).forEach(i -> keys.put("k", VALUE)))
                .hasMessageContaining("database space exceeded");
        for (int second = 0; second < 30; second++) {
            watcher.read(watcher.elements.size() + 1);
            world.run(Duration.ofSeconds(1));
        }

        put("k");
    }

    private void start(int members, UnaryOperator<EngineConfig> settings) {
        world = EngineWorld.of(members, settings);
        keys = new KeyCalls(world, 1);
    }

    private static UnaryOperator<EngineConfig> reclaiming(long quota, long memory, Duration retention) {
        return config -> new EngineConfig(
                config.member(),
                config.timing(),
                new Limits(64 << 10, 128, quota, 0, memory),
                new CompactionPace(100, Duration.ofMillis(10), HistoryRetention.ALL, Optional.of(retention)),
                config.reconfiguration(),
                config.authentication(),
                config.upkeep());
    }

    private void fill() {
        assertThatThrownBy(() -> IntStream.range(0, 110).forEach(i -> put("k" + i)))
                .hasMessageContaining("database space exceeded");
    }

    private void overwrite(int count) {
        IntStream.range(0, count).forEach(i -> put("k"));
    }

    private void put(String key) {
        keys.put(key, VALUE);
        world.run(Duration.ofMillis(100));
    }

    private void deleteAll() {
        world.call(
                keys.kv()::deleteRange,
                KeyCalls.deleting("k").setRangeEnd(KeyCalls.ALL_AFTER).build());
    }

    private long compactRevision() {
        return world.node(1).engine().core.state.keys().compactRevision();
    }

    private long compactions() {
        return world.nodes.values().stream()
                .mapToLong(node -> node.runtime().metrics().count("kvorum_auto_reclaim_compactions_total"))
                .sum();
    }

    private List<AlarmMember> alarms() {
        return world.node(1).service(NodeHealth.class).alarms();
    }

    private static AlarmMember alarm(long member, AlarmType type) {
        return AlarmMember.newBuilder().setMemberID(member).setAlarm(type).build();
    }

    private void raise(AlarmMember alarm) {
        world.call(
                world.node(1).service(Maintenance.class)::alarm,
                AlarmRequest.newBuilder()
                        .setAction(AlarmRequest.AlarmAction.ACTIVATE)
                        .setMemberID(alarm.getMemberID())
                        .setAlarm(alarm.getAlarm())
                        .build());
    }
}
