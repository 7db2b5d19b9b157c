package io.kvorum.engine;

import static io.kvorum.engine.UsersTest.refused;
import static org.assertj.core.api.Assertions.assertThat;

import io.kvorum.api.Kv;
import io.kvorum.api.Maintenance;
import io.kvorum.api.Watch;
import io.kvorum.api.answer.WatchAnswer;
import io.kvorum.api.error.ErrorCode;
import io.kvorum.api.etcdserverpb.AlarmRequest;
import io.kvorum.api.etcdserverpb.AlarmType;
import io.kvorum.api.etcdserverpb.CompactionRequest;
import io.kvorum.spi.storage.KeyRange;
import io.kvorum.spi.storage.RowCursor;
import io.kvorum.state.schema.EngineRows;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/**
 * A state that comes as a whole, by a snapshot or at a start, has the effects that it has when it comes entry by entry. No
 * entry follows it here: one would hide what was forgotten.
 */
class TakenOverStateTest {
    private static final int REVISIONS = 1_000;

    private final EngineWorld world = EngineWorld.of(3);

    @Test
    void r320_aMemberThatLearnsOfItsCorruptionByASnapshotEndsItsWatches() {
        StreamAnswers<WatchAnswer> watch = watch(3);
        world.node(3).consensus().receiving = false;
        raiseCorruptionOf(3);
        install();
        world.run(Duration.ofSeconds(1));

        assertThat(watch.failure).hasMessage(ErrorCode.CORRUPT.text());
        assertThat(watch(3).failure).hasMessage(ErrorCode.CORRUPT.text());
    }

    @Test
    void r320_aMemberThatWasFoundCorruptServesNoWatchAfterARestart() {
        raiseCorruptionOf(3);
        world.run(Duration.ofMillis(10));
        restartWithoutEntries();

        assertThat(watch(3).failure).hasMessage(ErrorCode.CORRUPT.text());
    }

    @Test
    void r105_theRowsOfACompactionThatCameByASnapshotAreRemoved() {
        write();
        world.node(3).consensus().receiving = false;
        beginCompaction();
        install();
        assertThat(rows(3)).as("some are there still").isGreaterThan(REVISIONS / 2);
        world.run(Duration.ofSeconds(1));

        assertThat(rows(3)).isEqualTo(1);
    }

    @Test
    void r105_aCompactionThatARestartHasInterruptedGoesOn() {
        write();
        beginCompaction();
        restartWithoutEntries();
        world.run(Duration.ofSeconds(1));

        assertThat(rows(3)).isEqualTo(1);
    }

    @Test
    void r306_theSizeOfTheStateCountsAtOnce() {
        EngineWorld small = EngineWorld.of(3, config -> EngineWorld.withQuota(config, 400_000));
        small.node(3).consensus().receiving = false;
        new KeyCalls(small, 1).put("a", "x".repeat(300_000));
        SnapshotTransfer.run(small, 1, 3);
        small.node(3).consensus().receiving = true;

        KeyCalls there = new KeyCalls(small, 3);
        refused(() -> there.put("b", "x".repeat(200_000)), ErrorCode.NO_SPACE);
        assertThat(there.exists("b")).isFalse();
    }

    private void install() {
        SnapshotTransfer.run(world, 1, 3);
    }

    private void restartWithoutEntries() {
        world.node(3).storage().flush();
        world.run(Duration.ofMillis(10));
        world.restart(3);
        world.node(3).consensus().receiving = false;
        world.run(Duration.ofMillis(10));
    }

    private void write() {
        KeyCalls keys = new KeyCalls(world, 1);
        for (int i = 0; i < REVISIONS; i++) {
            keys.put("a", "");
        }
    }

    /** Returns while most of the rows are there still. */
    private void beginCompaction() {
        world.call(
                world.node(1).service(Kv.class)::compact,
                CompactionRequest.newBuilder().setRevision(REVISIONS + 1).build());
    }

    private void raiseCorruptionOf(long member) {
        world.call(
                world.node(1).service(Maintenance.class)::alarm,
                AlarmRequest.newBuilder()
                        .setAction(AlarmRequest.AlarmAction.ACTIVATE)
                        .setMemberID(member)
                        .setAlarm(AlarmType.CORRUPT)
                        .build());
    }

    private int rows(long member) {
        int count = 0;
        try (RowCursor rows =
                world.node(member).storage().scan(EngineRows.KEYS, KeyRange.ALL, false, Integer.MAX_VALUE)) {
            while (rows.next()) {
                count++;
            }
        }
        return count;
    }

    private StreamAnswers<WatchAnswer> watch(long member) {
        StreamAnswers<WatchAnswer> answers = new StreamAnswers<>();
        world.node(member).service(Watch.class).open(EngineWorld.CALLER, answers);
        world.run(Duration.ofMillis(10));
        return answers;
    }
}
