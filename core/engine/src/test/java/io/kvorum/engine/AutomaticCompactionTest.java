package io.kvorum.engine;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.InvalidProtocolBufferException;
import io.kvorum.api.Kv;
import io.kvorum.api.etcdserverpb.CompactionRequest;
import io.kvorum.api.etcdserverpb.PutRequest;
import io.kvorum.engine.config.HistoryRetention;
import io.kvorum.spi.MemberId;
import io.kvorum.spi.consensus.CommittedEntry;
import io.kvorum.spi.runtime.Clock;
import io.kvorum.state.command.Command;
import io.kvorum.state.command.Operations;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Of every minute the world writes one revision, in its middle: after {@code n} minutes the newest is {@code n + 1}. */
@Tag("slow")
class AutomaticCompactionTest {
    private EngineWorld world;
    private int minutes;

    @Test
    void r108_modeRevisionLooksEveryFiveMinutesAndKeepsThatManyRevisions() throws Exception {
        begin(1, new HistoryRetention.Revisions(10));

        runTo(10);
        assertThat(compactions()).isEmpty();
        runTo(24);
        assertThat(compactions()).containsExactly("15m: 6", "20m: 11");
    }

    @Test
    void r108_aShortPeriodIsAlsoTheIntervalOfCompactions() throws Exception {
        begin(1, new HistoryRetention.Period(Duration.ofMinutes(30)));

        runTo(100);
        // What was the newest 30 minutes before. After 30 minutes that is the empty store, where nothing is to be done.
        assertThat(compactions()).containsExactly("33m: 4", "63m: 34", "93m: 64");
    }

    @Test
    void r108_aLongPeriodIsCompactedEveryHour() throws Exception {
        begin(1, new HistoryRetention.Period(Duration.ofHours(3)));

        runTo(310);
        assertThat(compactions()).containsExactly("186m: 7", "246m: 67", "306m: 127");
    }

    @Test
    void r108_aCompactionThatWouldDoNothingIsNotProposed() throws Exception {
        begin(1, new HistoryRetention.Revisions(10));
        runTo(14);
        compact(15);

        runTo(29);
        assertThat(compactions()).containsExactly("14m: 15", "25m: 16");
        world.run(Duration.ofHours(1));
        assertThat(compactions()).as("nobody writes any more").containsExactly("14m: 15", "25m: 16", "30m: 20");
    }

    @Test
    void r108_onlyTheLeaderCompactsAndTheNextOneGoesOnWithWhatItSaw() throws Exception {
        begin(3, new HistoryRetention.Period(Duration.ofMinutes(30)));
        runTo(40);
        assertThat(compactions()).containsExactly("33m: 4");

        world.log.lead(new MemberId(2));
        runTo(70);
        assertThat(compactions()).containsExactly("33m: 4", "42m: 13");
        runTo(73);
        assertThat(compactions()).containsExactly("33m: 4", "42m: 13", "72m: 43");
    }

    @Test
    void r108_whatFailsIsTriedAgainAtTheNextLook() throws Exception {
        begin(1, new HistoryRetention.Period(Duration.ofMinutes(30)));
        runTo(32);
        world.log.quorum = false;
        world.run(Duration.ofMinutes(2));
        assertThat(compactions()).isEmpty();

        world.log.quorum = true;
        world.run(Duration.ofMinutes(3));
        assertThat(compactions()).containsExactly("36m: 7");
    }

    private void begin(int members, HistoryRetention retention) {
        world = EngineWorld.of(members, config -> EngineWorld.withRetention(config, retention));
    }

    private void runTo(int minute) {
        for (; minutes < minute; minutes++) {
            runUntil(Duration.ofMinutes(minutes).plusSeconds(30));
            world.call(
                    world.node(1).service(Kv.class)::put,
                    PutRequest.newBuilder().setKey(EngineWorld.bytes("key")).build());
            runUntil(Duration.ofMinutes(minutes + 1).plusMillis(100));
        }
    }

    private void runUntil(Duration time) {
        world.run(time.minusNanos(world.simulation.nanoseconds()));
    }

    private void compact(long revision) {
        world.call(
                world.node(1).service(Kv.class)::compact,
                CompactionRequest.newBuilder().setRevision(revision).build());
    }

    /** When which revision was to be compacted to, as far as it came into the log. */
    private List<String> compactions() throws InvalidProtocolBufferException {
        Clock clock = world.node(1).runtime().clock();
        long start = clock.wallMilliseconds() - clock.nanoseconds() / 1_000_000;
        List<String> found = new ArrayList<>();
        for (CommittedEntry entry : world.log.entries) {
            if (entry instanceof CommittedEntry.Command entered) {
                Command command = Command.decode(entered.payload());
                if (command.operation() == Operations.COMPACT.code()) {
                    found.add((command.wallMilliseconds() - start) / 60_000 + "m: "
                            + CompactionRequest.parseFrom(command.request()).getRevision());
                }
            }
        }
        return found;
    }
}
