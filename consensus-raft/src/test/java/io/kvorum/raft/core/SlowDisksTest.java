package io.kvorum.raft.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.kvorum.replication.message.Envelope;
import io.kvorum.spi.Bytes;
import io.kvorum.spi.MemberId;
import io.kvorum.spi.consensus.ConsensusStatus;
import io.kvorum.spi.consensus.Member;
import io.kvorum.spi.consensus.MemberCondition;
import io.kvorum.spi.consensus.Membership;
import io.kvorum.spi.consensus.ProposalKind;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Random;
import java.util.stream.LongStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Three members with an election timeout of 10 ticks, whose syncs take several ticks each. */
final class SlowDisksTest {
    private static final int SLOW_SYNC_TICKS = 15;

    private final List<Host> hosts = new ArrayList<>();
    private final Queue<Runnable> network = new ArrayDeque<>();
    private final Random random = new Random();

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 7, 20, 50})
    void equallySlowDisksCauseNoElection(int ticksPerWrite) {
        start(ticksPerWrite, 0);
        run(40, ticksPerWrite);
        Host leader = leader().orElseThrow();
        long term = leader.member.core.term();
        long committed = leader.member.core.commitIndex();

        hosts.forEach(host -> host.syncTicks = SLOW_SYNC_TICKS);
        run(400, ticksPerWrite);

        assertThat(hosts).allMatch(host -> host.member.core.term() == term);
        assertThat(leader()).containsSame(leader);
        assertThat(leader.member.core.commitIndex() - committed).isGreaterThanOrEqualTo(350 / ticksPerWrite);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 2})
    void aLeaderThatIsMuchSlowerThanTheOthersGivesWay(int syncTicksOfOthers) {
        start(1, syncTicksOfOthers);
        run(200, 5);
        Host slow = leader().orElseThrow();
        slow.syncTicks = 1_000;
        run(200, 5);
        assertThat(leader().orElseThrow()).isNotSameAs(slow);
    }

    private void start(int seed, int syncTicks) {
        random.setSeed(seed);
        List<Member> members = LongStream.rangeClosed(1, 3)
                .mapToObj(id -> new Member(new MemberId(id), List.of(), false))
                .toList();
        for (Member member : members) {
            CoreSettings settings = StandardSettings.of(10, true, false);
            hosts.add(new Host(
                    new CoreMember(member.id(), settings, random, new Membership(members, List.of())), syncTicks));
        }
    }

    private Optional<Host> leader() {
        return hosts.stream()
                .filter(host -> host.member.core.leaderView().role() == ConsensusStatus.Role.LEADER)
                .findFirst();
    }

    private void run(int ticks, int ticksPerWrite) {
        for (int tick = 0; tick < ticks; tick++) {
            if (tick % ticksPerWrite == 0) {
                leader().ifPresent(host -> host.member.core.propose(Bytes.utf8("write"), ProposalKind.CLIENT));
            }
            for (Host host : hosts) {
                host.member.core.condition(
                        new MemberCondition(host.syncing > 0 && host.syncTicks - host.ticksLeft >= 10, List.of()));
                host.member.core.tick();
                host.ticksLeft--;
                host.work();
                while (!network.isEmpty()) {
                    network.remove().run();
                }
            }
        }
    }

    private final class Host {
        private final CoreMember member;
        private int syncTicks;
        private int ticksLeft;

        /** The batches that the running sync covers. */
        private int syncing;

        Host(CoreMember member, int syncTicks) {
            this.member = member;
            this.syncTicks = syncTicks;
        }

        void work() {
            member.drain(this::send);
            while (member.hasUnstored() && (syncing == 0 || ticksLeft <= 0)) {
                for (; syncing > 0; syncing--) {
                    member.storeOne(this::send);
                }
                syncing = member.unstoredBatches();
                ticksLeft = syncTicks + random.nextInt(syncTicks / 5 + 1);
            }
        }

        private void send(Envelope envelope) {
            Host receiver = hosts.get((int) envelope.to().value() - 1);
            network.add(() -> {
                receiver.member.core.receive(member.id, envelope.message());
                receiver.work();
            });
        }
    }
}
