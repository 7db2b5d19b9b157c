package io.kvorum.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import io.kvorum.api.etcdserverpb.DeleteRangeRequest;
import io.kvorum.api.etcdserverpb.PutRequest;
import io.kvorum.api.kvorumpb.MemberProgress;
import io.kvorum.engine.config.Upkeep;
import io.kvorum.simulation.node.Parts;
import io.kvorum.simulation.node.SimulatedNode;
import io.kvorum.simulation.part.ConsensusDecorator;
import io.kvorum.simulation.part.MachineDecorator;
import io.kvorum.simulation.part.PeerDecorator;
import io.kvorum.spi.Bytes;
import io.kvorum.spi.MemberId;
import io.kvorum.spi.consensus.CommittedEntry;
import io.kvorum.spi.consensus.ReplicatedStateMachine;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** One member of a Raft cluster applies one entry wrongly, in virtual time. */
final class DivergenceSimulationTest {
    private static final Duration DETECTION_LIMIT = Duration.ofSeconds(5);
    private static final String MARK = "marked";
    private static final PutRequest MARKED_PUT =
            PutRequest.newBuilder().setKey(ByteString.copyFromUtf8(MARK)).build();
    private static final DeleteRangeRequest MARKED_DELETION_OF_NOTHING = DeleteRangeRequest.newBuilder()
            .setKey(ByteString.copyFromUtf8(MARK))
            .build();

    private enum Mistake {
        /** The marked put has no effect. */
        SKIP,
        /** The previous put is applied again in place of the marked deletion. */
        REPEAT
    }

    private Optional<MemberId> victim = Optional.empty();

    static Stream<Arguments> cases() {
        return Stream.of(Mistake.values())
                .flatMap(mistake -> Stream.of(true, false)
                        .flatMap(leads -> Stream.of(0, 3, 200).map(rate -> Arguments.of(mistake, leads, rate))));
    }

    @ParameterizedTest(name = "{0}, leader: {1}, {2} puts per second")
    @MethodSource("cases")
    void theMemberIsFoundWithinFiveSeconds(Mistake mistake, boolean leads, int rate) {
        ThreeMembers cluster = new ThreeMembers(
                1,
                WrongParts.consensus((consensus, context) -> new ConsensusDecorator(consensus) {
                    @Override
                    public void start(ReplicatedStateMachine machine) {
                        super.start(new WrongMachine(machine, context.memberId(), mistake));
                    }
                }),
                node -> node.setUpkeep(Upkeep.DEFAULT)); // without hash checks
        SimulatedNode wrong = cluster.nodes.get(leads ? 0 : 1);
        victim = Optional.of(wrong.id());
        // The members apply in different batches, and at different times.
        cluster.nodes.get(1).runtime().setLaneDelay("apply", Duration.ofMillis(7));
        cluster.nodes.get(2).runtime().setLaneDelay("apply", Duration.ofMillis(23));
        cluster.call(2, ThreeMembers.put(1));
        if (rate > 0) {
            writeEvery(cluster, Duration.ofSeconds(1).dividedBy(rate));
        }
        cluster.simulation.runFor(Duration.ofSeconds(1));
        assertThat(cluster.nodes).noneMatch(DivergenceSimulationTest::isDiverged);

        cluster.send(2, mistake == Mistake.SKIP ? MARKED_PUT : MARKED_DELETION_OF_NOTHING);

        assertThat(cluster.simulation.runUntil(() -> isDiverged(wrong), DETECTION_LIMIT))
                .isTrue();
        cluster.simulation.runFor(Duration.ofSeconds(2));
        assertThat(cluster.nodes.stream().filter(DivergenceSimulationTest::isDiverged))
                .containsExactly(wrong);
        assertThat(cluster.nodes.get(cluster.leader())).isNotSameAs(wrong);
        cluster.call(2, ThreeMembers.put(1));
    }

    @Test
    void aFalseAlarmFailsAnOrdinaryRun() {
        Parts parts = DefaultParts.raft().withPeers(peers -> new PeerDecorator(peers) {
            @Override
            protected Bytes outgoing(String channel, MemberId to, Bytes message) {
                return channel.equals("progress") ? withWrongFingerprints(message) : message;
            }
        });

        assertThat(new ClusterRun(1, SimulationSettings.of(3, parts)).run().violations())
                .first()
                .asString()
                .startsWith("fingerprints differ");
    }

    private static Bytes withWrongFingerprints(Bytes message) {
        try {
            MemberProgress.Builder report = MemberProgress.parseFrom(message.toByteBuffer()).toBuilder();
            report.getFingerprintsBuilderList().forEach(fingerprint -> fingerprint.setKeys(fingerprint.getKeys() + 1));
            return Bytes.wrap(report.build().toByteArray());
        } catch (InvalidProtocolBufferException malformed) {
            throw new IllegalStateException(malformed);
        }
    }

    private static void writeEvery(ThreeMembers cluster, Duration interval) {
        cluster.send(2, ThreeMembers.put(1));
        cluster.simulation.after(interval, () -> writeEvery(cluster, interval));
    }

    private static boolean isDiverged(SimulatedNode node) {
        return node.runtime().metrics().gauge("kvorum_member_diverged") == 1;
    }

    private final class WrongMachine extends MachineDecorator {
        private final MemberId member;
        private final Mistake mistake;
        private Bytes previous = Bytes.EMPTY;

        WrongMachine(ReplicatedStateMachine machine, MemberId member, Mistake mistake) {
            super(machine);
            this.member = member;
            this.mistake = mistake;
        }

        @Override
        public void apply(List<CommittedEntry> entries) {
            super.apply(entries.stream().map(this::replace).toList());
        }

        private CommittedEntry replace(CommittedEntry entry) {
            if (!(entry instanceof CommittedEntry.Command command) || !victim.equals(Optional.of(member))) {
                return entry;
            }
            if (!command.payload().toUtf8().contains(MARK)) {
                previous = command.payload();
                return entry;
            }
            return mistake == Mistake.SKIP
                    ? new CommittedEntry.Blank(entry.index(), entry.term())
                    : new CommittedEntry.Command(entry.index(), entry.term(), previous);
        }
    }
}
