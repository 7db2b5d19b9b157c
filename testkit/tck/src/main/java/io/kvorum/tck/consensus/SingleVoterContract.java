package io.kvorum.tck.consensus;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.kvorum.spi.Bytes;
import io.kvorum.spi.ComponentException;
import io.kvorum.spi.config.Config;
import io.kvorum.spi.consensus.AppliedState;
import io.kvorum.spi.consensus.Bootstrap;
import io.kvorum.spi.consensus.CommittedEntry;
import io.kvorum.spi.consensus.ConsensusFactory;
import io.kvorum.spi.consensus.ConsensusStatus;
import io.kvorum.spi.consensus.ExternalIdentity;
import io.kvorum.spi.consensus.MembershipChange;
import io.kvorum.spi.consensus.ProposalFailure;
import io.kvorum.spi.consensus.ProposalKind;
import io.kvorum.tck.BrokenRule;
import io.kvorum.tck.Slices;
import io.kvorum.tck.sim.disk.CrashLoss;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * What every consensus algorithm does with one voter, in whatever world it runs. An instance serves one test;
 * {@link #factory()} is called once for it.
 */
@ExtendWith(BrokenRule.class)
abstract class SingleVoterContract {
    /** The part under test. */
    protected abstract ConsensusFactory factory();

    /** Its settings. */
    protected Config config(ConsensusFactory factory) {
        return Config.defaults(factory.configKeys());
    }

    /**
     * Whether entries survive a restart of the member by themselves. By default: if it uses a log. An algorithm that keeps
     * its log itself says so here.
     */
    protected boolean durable(ConsensusFactory factory) {
        return usesLog(factory);
    }

    private ConsensusFactory factory;
    private SingleMember member;

    /** A member that has not lived yet; {@code world} tells worlds apart whose order of events is to differ. */
    abstract SingleMember newMember(ConsensusFactory made, Config config, int world);

    @BeforeEach
    void makeMember() {
        factory = factory();
        member = newMember(factory, config(factory), 0);
    }

    final ConsensusFactory madeFactory() {
        return factory;
    }

    final SingleMember member() {
        return member;
    }

    static boolean usesLog(ConsensusFactory factory) {
        return factory.uses().contains(ConsensusFactory.Part.WAL);
    }

    @AfterEach
    void con2AndCon7AndCon10HoldForEveryCall() {
        if (member.machine() != null) {
            assertThat(member.machine().violations()).isEmpty();
        }
    }

    @Test
    void required_con2_indexesAscendWithoutGapFromOne() {
        member.startNew();
        List<Bytes> commands = member.applyCommands("command", 200, 10);
        assertThat(member.machine().commands()).containsExactlyInAnyOrderElementsOf(commands);
        List<CommittedEntry> entries = member.machine().entries();
        for (int i = 0; i < entries.size(); i++) {
            assertThat(entries.get(i).index()).isEqualTo(i + 1);
        }
        assertThat(member.failures()).isEmpty();
    }

    @Test
    void required_con2_theBootstrapMembershipIsAnEntry() {
        member.startNew();
        member.applyCommands("command", 1, 10);
        assertThat(member.machine().standing().membership()).isEqualTo(SingleMember.ALONE);
        assertThat(member.machine().entries())
                .filteredOn(CommittedEntry.MembershipChanged.class::isInstance)
                .isNotEmpty()
                .allMatch(entry ->
                        ((CommittedEntry.MembershipChanged) entry).context().isEmpty());
    }

    @Test
    void required_con13_aChangeOfMembershipIsAnEntryWithItsContextOrNone() {
        member.startNew();
        Bytes context = Slices.utf8("why");
        List<ProposalFailure> failures = new CopyOnWriteArrayList<>();
        member.consensus()
                .changeMembership(
                        new MembershipChange.UpdateAddresses(SingleMember.ID, List.of("http://new:2380")),
                        context,
                        failures::add);
        if (!factory.supportsMembershipChanges()) {
            member.await(() -> !failures.isEmpty(), "for the change of a fixed membership to be rejected");
            member.applyCommands("afterwards", 1, 10);
            assertThat(failures).singleElement().isInstanceOf(ProposalFailure.Dropped.class);
            assertThat(member.machine().standing().membership()).isEqualTo(SingleMember.ALONE);
            return;
        }
        member.await(() -> !addresses().equals(List.of("http://one:2380")), "for the new addresses");
        assertThat(addresses()).containsExactly("http://new:2380");
        CommittedEntry.MembershipChanged changed = member.machine().entries().stream()
                .filter(CommittedEntry.MembershipChanged.class::isInstance)
                .map(CommittedEntry.MembershipChanged.class::cast)
                .reduce((first, second) -> second)
                .orElseThrow();
        assertThat(changed.context()).isIn(context, Bytes.EMPTY);
        assertThat(failures).isEmpty();
    }

    private List<String> addresses() {
        return member.machine()
                .standing()
                .membership()
                .find(SingleMember.ID)
                .orElseThrow()
                .peerUrls();
    }

    @Test
    void required_con2_afterARestartEachEntryComesOnceBehindWhatIsApplied() {
        assumeTrue(durable(factory), "the algorithm keeps no state across a restart");
        member.startNew();
        List<Bytes> commands = new ArrayList<>(member.applyCommands("first", 60, 10));
        List<CommittedEntry> before = List.copyOf(member.machine().entries());
        for (int appliedEntries : new int[] {0, 1, 30, before.size()}) {
            AppliedState applied = stateAfter(before, appliedEntries);
            member.crash(CrashLoss.ALL_UNSYNCED);
            member.restart(applied);
            member.await(() -> member.machine().standing().index() >= before.size(), "for the replay");
            assertThat(member.machine().entries().subList(0, before.size() - appliedEntries))
                    .isEqualTo(before.subList(appliedEntries, before.size()));
        }
        long index = member.machine().standing().index();
        commands.addAll(member.applyCommands("second", 5, 10));
        assertThat(member.machine().standing().index()).isGreaterThanOrEqualTo(index + 5);
        assertThat(member.machine().standing().membership()).isEqualTo(SingleMember.ALONE);
        assertThat(member.failures()).isEmpty();
    }

    private static AppliedState stateAfter(List<CommittedEntry> entries, int count) {
        AppliedState state = AppliedState.NONE;
        for (CommittedEntry entry : entries.subList(0, count)) {
            state = state.after(entry);
        }
        return state;
    }

    @Test
    void required_con2_aCleanStopAndARestartLoseNothing() {
        assumeTrue(durable(factory), "the algorithm keeps no state across a restart");
        member.startNew();
        List<Bytes> commands = member.applyCommands("command", 30, 100);
        long term = member.consensus().status().term();
        member.consensus().close();
        member.consensus().close();
        member.crash(CrashLoss.ALL_UNSYNCED);
        member.restart(AppliedState.NONE);
        member.await(() -> member.machine().commands().size() == 30, "for the replay");
        assertThat(member.machine().commands()).containsExactlyInAnyOrderElementsOf(commands);
        assertThat(member.consensus().status().term()).isGreaterThanOrEqualTo(term);
    }

    @Test
    void required_con2_forceNewKeepsWhatWasCommitted() {
        assumeTrue(durable(factory), "the algorithm keeps no state across a restart");
        member.startNew();
        List<Bytes> commands = member.applyCommands("command", 30, 100);
        member.crash(CrashLoss.ALL_UNSYNCED);
        member.start(new Bootstrap.ForceNew(), AppliedState.NONE, Long.MAX_VALUE);
        member.awaitLeading();
        assertThat(member.machine().commands()).containsExactlyInAnyOrderElementsOf(commands);
        assertThat(member.machine().standing().membership().voters()).containsExactly(SingleMember.ID);
    }

    @Test
    void required_con3_aFailedSyncStopsTheNodeAndNothingIsApplied() {
        assumeTrue(usesLog(factory), "not applicable: the algorithm uses no log");
        // Whether an entry can slip through depends on which lane goes first
        for (int world = 0; world < 20; world++) {
            member = newMember(factory, config(factory), world);
            member.startNew();
            member.applyCommands("before", 5, 10);
            int applied = member.machine().entries().size();
            member.expectHalt();
            member.disk().failNextSync();
            member.propose(Slices.utf8("never"), ProposalKind.CLIENT);
            member.await(member::isHalted, "for the node to stop");
            assertThat(member.machine().entries()).hasSize(applied);
        }
    }

    @Test
    void required_con4_aCertainFailureIsNeverFollowedByTheCommand() {
        member.start(new Bootstrap.New(SingleMember.ALONE), AppliedState.NONE, Long.MAX_VALUE);
        List<Bytes> commands = new ArrayList<>();
        for (int i = 0; i < 20; i++) {
            // The first ones come before anybody leads
            Bytes command = Slices.utf8("early " + i);
            commands.add(command);
            member.propose(command, i % 2 == 0 ? ProposalKind.CLIENT : ProposalKind.INTERNAL);
            member.step();
        }
        member.awaitLeading();
        for (int i = 0; i < 50; i++) {
            Bytes command = Slices.utf8("late " + i);
            commands.add(command);
            member.propose(command, ProposalKind.CLIENT);
        }
        member.step();
        member.consensus().close();
        member.propose(Slices.utf8("after the end"), ProposalKind.CLIENT);
        member.settle();
        List<Bytes> applied = new ArrayList<>(member.machine().commands());
        if (durable(factory)) {
            member.crash(CrashLoss.NOTHING);
            boolean empty = applied.isEmpty() && member.machine().entries().isEmpty();
            member.start(
                    empty ? new Bootstrap.New(SingleMember.ALONE) : new Bootstrap.Restart(),
                    AppliedState.NONE,
                    Long.MAX_VALUE);
            member.awaitLeading();
            applied = new ArrayList<>(member.machine().commands());
        }
        assertThat(applied).doesNotHaveDuplicates().doesNotContain(Slices.utf8("after the end"));
        for (Bytes command : commands) {
            List<ProposalFailure> failures = member.failures().getOrDefault(command, List.of());
            assertThat(failures).as("failures of %s", command.toUtf8()).hasSizeLessThanOrEqualTo(1);
            if (failures.stream().anyMatch(failure -> !failure.outcomeUnknown())) {
                assertThat(applied).as("failed as %s", failures).doesNotContain(command);
            }
        }
    }

    @Test
    void required_con4_lackOfSpaceRefusesClientsAndEnds() {
        assumeTrue(usesLog(factory), "not applicable: the algorithm uses no log");
        member.startNew();
        member.applyCommands("before", 5, 10);
        member.disk().setCapacity(member.disk().used() + 100_000);
        applyInternal("space is low");
        Bytes client = Slices.utf8("client");
        Bytes internal = Slices.utf8("internal");
        member.propose(client, ProposalKind.CLIENT);
        member.propose(internal, ProposalKind.INTERNAL);
        member.awaitApplied(internal);
        assertThat(member.machine().commands()).doesNotContain(client);
        assertThat(member.failures().get(client)).singleElement().isInstanceOf(ProposalFailure.NoSpace.class);
        member.disk().setCapacity(Long.MAX_VALUE);
        applyInternal("space is back");
        member.applyCommands("room again", 5, 10);
    }

    /** The algorithm's thread may be in the middle of a turn when the space changes. This waits for a later turn. */
    private void applyInternal(String text) {
        Bytes command = Slices.utf8(text);
        member.propose(command, ProposalKind.INTERNAL);
        member.awaitApplied(command);
    }

    @Test
    void required_con5_theReadIndexCoversEveryWriteAppliedBefore() {
        member.startNew();
        for (int round = 0; round < 20; round++) {
            member.applyCommands("round " + round, 3, 10);
            long acknowledged = member.machine().standing().index();
            CompletableFuture<Long> readIndex = member.consensus().readIndex().toCompletableFuture();
            member.propose(Slices.utf8("meanwhile " + round), ProposalKind.CLIENT);
            member.await(readIndex::isDone, "for the read index");
            assertThat(readIndex.join()).isGreaterThanOrEqualTo(acknowledged);
            member.await(() -> member.machine().standing().index() >= readIndex.join(), "for the index to be applied");
        }
    }

    @Test
    void required_con6_theLogKeepsWhatTheMachineHasNotMadeDurable() {
        assumeTrue(durable(factory), "the algorithm keeps no state across a restart");
        long durable = 100;
        member.start(new Bootstrap.New(SingleMember.ALONE), AppliedState.NONE, durable);
        member.awaitLeading();
        member.applyCommands("command", 3_000, 300);
        member.settle();
        List<CommittedEntry> before = List.copyOf(member.machine().entries());
        member.crash(CrashLoss.ALL_UNSYNCED);
        member.restart(stateAfter(before, (int) durable));
        member.await(() -> member.machine().standing().index() >= before.size(), "for the replay");
        assertThat(member.machine().entries().subList(0, before.size() - (int) durable))
                .isEqualTo(before.subList((int) durable, before.size()));
    }

    @Test
    void required_con6_aReleasedLogRestartsBehindTheDurableIndex() {
        assumeTrue(durable(factory), "the algorithm keeps no state across a restart");
        member.startNew();
        member.applyCommands("command", 3_000, 300);
        member.settle();
        List<CommittedEntry> before = List.copyOf(member.machine().entries());
        member.crash(CrashLoss.ALL_UNSYNCED);
        member.restart(stateAfter(before, before.size()));
        member.applyCommands("afterwards", 10, 10);
        assertThat(member.machine().standing().membership()).isEqualTo(SingleMember.ALONE);
    }

    @Test
    void required_con7_callbacksComeOneAtATimeOnTheMachinesLane() {
        member.startNew();
        member.applyCommands("command", 50, 10);
        assertThat(member.machine().violations()).isEmpty();
        assertThat(member.machine().leader()).contains(SingleMember.ID);
        assertThat(member.machine().leaderTerm()).isEqualTo(member.machine().leadingTerm());
    }

    @Test
    void required_con10_entriesCarryTheTermThatIsLed() {
        member.startNew();
        member.applyCommands("command", 10, 10);
        ConsensusStatus status = member.consensus().status();
        assertThat(status.role()).isEqualTo(ConsensusStatus.Role.LEADER);
        assertThat(status.leader()).isEqualTo(Optional.of(SingleMember.ID));
        assertThat(status.term()).isEqualTo(member.machine().leadingTerm());
        assertThat(status.commitIndex()).isEqualTo(member.machine().standing().index());
        assertThat(member.machine().standing().term()).isEqualTo(status.term());
    }

    @Test
    void required_con12_othersMayRelyOnTheMemberBeforeItsFirstEntryIsApplied() {
        assumeTrue(durable(factory), "the algorithm keeps no state across a restart");
        List<Integer> appliedBefore = new CopyOnWriteArrayList<>();
        member.onPromise(() -> appliedBefore.add(member.machine().entries().size()));
        member.startNew();
        assertThat(appliedBefore).startsWith(0);
    }

    @Test
    void required_con12_aMemberThatHasPromisedDoesNotStartWithoutItsLog() {
        assumeTrue(durable(factory), "the algorithm keeps no state across a restart");
        member.havePromised();
        assertThatThrownBy(() -> member.start(new Bootstrap.New(SingleMember.ALONE), AppliedState.NONE, Long.MAX_VALUE))
                .isInstanceOf(ComponentException.class);
    }

    @Test
    void required_con14_suppliedIdentitiesShareTheClusterAndNothingElse() {
        Config config = config(factory);
        Optional<ExternalIdentity> first = factory.identify(config, List.of("http://first:2380"), true);
        Optional<ExternalIdentity> second = factory.identify(config, List.of("http://second:2380"), true);
        assertThat(second.map(ExternalIdentity::clusterId)).isEqualTo(first.map(ExternalIdentity::clusterId));
        first.ifPresent(one -> assertThat(second.orElseThrow().memberId()).isNotEqualTo(one.memberId()));
    }
}
