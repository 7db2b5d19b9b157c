package io.kvorum.simulation.fuzz;

import static io.kvorum.simulation.fuzz.Setup.ELECTION_TICKS;
import static io.kvorum.simulation.fuzz.Setup.oneOf;

import io.kvorum.simulation.fuzz.Mix.Fault;
import io.kvorum.simulation.fuzz.Step.Kind;
import io.kvorum.spi.MemberId;
import io.kvorum.spi.consensus.ConsensusStatus.Role;
import io.kvorum.spi.consensus.Member;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/** Draws the steps of one run: those of a working cluster by the weights of its {@link Mix}, and faults at random times and after cues. */
final class Scheduler implements Observer {
    private static final int MEMBERS_MAX = 6;

    /** Enough for a leader to step down, and then to campaign. */
    private static final int CAMPAIGN_TICKS = 6 * ELECTION_TICKS;

    private final RandomGenerator random;
    private final Mix mix;
    private final Links links;
    private final Deque<Step> planned = new ArrayDeque<>();
    private final List<Reaction> reactions = new ArrayList<>();
    private final Map<MemberId, Integer> diskHeldUntil = new HashMap<>();
    private final Map<MemberId, Integer> pausedUntil = new HashMap<>();
    private final List<MemberProcess> choices = new ArrayList<>();
    private int now;
    private int lastId;
    private int lastMember;

    private record Reaction(Fault fault, MemberId member, int due) {}

    Scheduler(Setup setup) {
        random = new SplittableRandom(setup.seed());
        mix = new Mix(random, setup.changesMembers());
        links = new Links(random, mix);
        lastMember = setup.members() + setup.learners();
    }

    @Override
    public void sent(Packet packet) {
        links.add(packet);
    }

    @Override
    public void cue(Cue cue, MemberId member) {
        if (mix.stragglers > 0 && (cue == Cue.ELECTION || cue == Cue.CAMPAIGN || cue == Cue.RESTART)) {
            reactions.add(new Reaction(Fault.STRAGGLERS, member, now + random.nextInt(8)));
        }
        if (cue == Cue.ELECTION && percent(mix.proposalsOfNewLeaders)) {
            reactions.add(new Reaction(Fault.PROPOSE, member, now));
        }
        if ((cue == Cue.ELECTION || cue == Cue.FIRST_COMMIT || cue == Cue.COMMIT) && percent(mix.probingReads)) {
            reactions.add(new Reaction(Fault.READ_AT_DEPOSED, member, now));
        }
        for (Fault fault : mix.drawReaction(random, cue)) {
            reactions.add(new Reaction(fault, member, now + (percent(mix.lateReactions) ? random.nextInt(20) : 0)));
        }
    }

    /** The IDs of the steps ascend from 1. */
    Step next(FuzzedCluster cluster) {
        while (planned.isEmpty()) {
            now++;
            Reaction reaction = takeDueReaction();
            if (reaction != null) {
                inject(cluster, reaction.fault(), reaction.member());
            } else if (random.nextInt(mix.stepsBetweenFaults) == 0) {
                inject(cluster, mix.drawFault(random), leaderOrAny(cluster));
            } else {
                planOrdinaryStep(cluster);
            }
        }
        return planned.remove();
    }

    private @Nullable Reaction takeDueReaction() {
        for (int i = 0; i < reactions.size(); i++) {
            if (reactions.get(i).due() <= now) {
                return reactions.remove(i);
            }
        }
        return null;
    }

    private void planOrdinaryStep(FuzzedCluster cluster) {
        MemberProcess syncing = choose(cluster, process -> process.hasUnsynced() && maySync(process.id));
        MemberProcess working = choose(cluster, MemberProcess::hasTasks);
        int deliveries = links.advanceTo(now) ? mix.deliveries : 0;
        int syncs = deliveries + (syncing == null ? 0 : mix.syncs);
        int tasks = syncs + (working == null ? 0 : mix.tasks);
        int ticks = tasks + mix.ticks;
        int proposals = ticks + mix.proposals;
        int reads = proposals + mix.reads;
        int drawn = random.nextInt(reads + mix.flushes);
        if (drawn < deliveries) {
            deliver(links.take());
        } else if (drawn < syncs && syncing != null) {
            plan(Kind.SYNC, syncing.id, oneOf(random, 1, Integer.MAX_VALUE));
        } else if (drawn < tasks && working != null) {
            plan(Kind.WORK, working.id, 0);
        } else if (drawn < ticks) {
            MemberId member = any(cluster);
            if (isOver(pausedUntil, member)) {
                plan(Kind.TICK, member, percent(mix.tickBursts) ? ELECTION_TICKS : 1);
            }
        } else {
            inject(
                    cluster,
                    drawn < proposals ? Fault.PROPOSE : drawn < reads ? Fault.READ : Fault.FLUSH,
                    leaderOrAny(cluster));
        }
    }

    private void inject(FuzzedCluster cluster, Fault fault, MemberId member) {
        List<MemberId> all =
                cluster.running().stream().map(process -> process.id).toList();
        MemberId peer = any(cluster);
        int until = now + 1 + random.nextInt(mix.holdStepsMax);
        BiPredicate<MemberId, MemberId> isolation = (from, to) -> from.equals(member) || to.equals(member);
        Predicate<MemberId> inPair = id -> id.equals(member) || id.equals(peer);
        switch (fault) {
            case CRASH -> crash(member);
            case CRASH_ALL -> all.forEach(this::crash);
            case SHUT_DOWN -> plan(Kind.SHUT_DOWN, member, 0);
            case ISOLATE -> links.hold(all, isolation, until);
            case HOLD_OUTGOING -> links.hold(all, (from, to) -> from.equals(member), until);
            case HOLD_INCOMING -> links.hold(all, (from, to) -> to.equals(member), until);
            case HOLD_ONE_LINK -> links.hold(all, (from, to) -> inPair.test(from) && inPair.test(to), until);
            case KEEP_ONE_LINK -> links.hold(all, (from, to) -> inPair.test(from) != inPair.test(to), until);
            case HOLD_DISK -> diskHeldUntil.put(member, until);
            case PAUSE -> {
                pausedUntil.put(member, until);
                links.hold(all, isolation, until);
            }
            case DEPOSE -> depose(cluster, all, member, until);
            case CRASH_AND_DEPOSE -> {
                crash(member);
                depose(cluster, all, member, until);
            }
            case TIME_OUT -> plan(Kind.TIME_OUT, member, CAMPAIGN_TICKS);
            case HINT ->
                all.stream().filter(id -> !id.equals(member)).forEach(id -> plan(Kind.HINT, id, (int) member.value()));
            case TRANSFER -> plan(Kind.TRANSFER, member, (int) peer.value());
            case READ -> plan(Kind.READ, member, 0);
            case READ_AT_DEPOSED ->
                cluster.running().stream()
                        .filter(process -> process.id.equals(member)
                                || process.protocol
                                        .leaderView()
                                        .leader()
                                        .filter(leader -> !leader.equals(member) || percent(30))
                                        .isPresent())
                        .forEach(process -> plan(Kind.READ, process.id, 0));
            case PROPOSE -> plan(Kind.PROPOSE, member, oneOf(random, 1, 1, 1, 3));
            case STRAGGLERS -> links.takeStragglers(member).forEach(this::deliver);
            case FLUSH -> plan(Kind.FLUSH, member, oneOf(random, 0, 1, 3));
            case CONDITION -> plan(Kind.CONDITION, member, oneOf(random, 0, 0, Step.LOG_STALLED, Step.LOG_FULL));
            case CHANGE_MEMBERS -> changeMembers(cluster, member);
        }
    }

    private void crash(MemberId member) {
        plan(Kind.CRASH, member, oneOf(random, 0, 0, 0, 1, 2, random.nextInt(12)));
    }

    /** Cuts off a minority with this member, and lets a former leader among the others continue, or else one or two of them campaign. */
    private void depose(FuzzedCluster cluster, List<MemberId> all, MemberId member, int until) {
        List<MemberId> rest = new ArrayList<>(all);
        rest.remove(member);
        List<MemberId> voters = cluster.checks.membershipAt(Long.MAX_VALUE).voters();
        rest.removeIf(id -> !voters.contains(id) && random.nextBoolean());
        List<MemberId> electors = new ArrayList<>(rest);
        electors.retainAll(voters);
        while (2 * (electors.size() - 1) > voters.size() && percent(70)) {
            rest.remove(electors.remove(random.nextInt(electors.size())));
        }
        // Mostly, the minority does not notice that time passes.
        int pause = percent(70) ? until : 0;
        all.forEach(id -> pausedUntil.put(id, rest.contains(id) ? 0 : pause));
        links.hold(all, (from, to) -> rest.contains(from) != rest.contains(to), until);
        for (MemberProcess process : cluster.running()) {
            if (rest.contains(process.id) && process.protocol.leaderView().role() == Role.LEADER && percent(30)) {
                plan(Kind.PROPOSE, process.id, 1);
                plan(Kind.TICK, process.id, 1);
                return;
            }
        }
        int successor = electors.isEmpty() ? -1 : rest.indexOf(electors.get(random.nextInt(electors.size())));
        for (int i = 0; i < rest.size(); i++) {
            // The voters, too, must give up the old leader.
            plan(Kind.TIME_OUT, rest.get(i), i == successor || percent(mix.rivals) ? CAMPAIGN_TICKS : ELECTION_TICKS);
        }
    }

    private void changeMembers(FuzzedCluster cluster, MemberId member) {
        MemberProcess process = cluster.find(member);
        List<Member> members =
                process == null ? List.of() : process.protocol.membership().members();
        if (members.isEmpty()) {
            return;
        }
        Member chosen = members.get(random.nextInt(members.size()));
        if (random.nextInt(MEMBERS_MAX) >= members.size()) {
            plan(random.nextBoolean() ? Kind.ADD_VOTER : Kind.ADD_LEARNER, member, ++lastMember);
        } else {
            plan(chosen.learner() && random.nextBoolean() ? Kind.PROMOTE : Kind.REMOVE, member, (int)
                    chosen.id().value());
        }
    }

    private void deliver(Packet packet) {
        planned.add(new Step(++lastId, Kind.DELIVER, packet.to(), 0, packet, percent(mix.batched)));
    }

    private void plan(Kind kind, MemberId member, int argument) {
        planned.add(new Step(++lastId, kind, member, argument, null, percent(mix.batched)));
    }

    private MemberId any(FuzzedCluster cluster) {
        if (cluster.running().isEmpty()) {
            throw new Violation("liveness", "all members have been removed");
        }
        return cluster.running().get(random.nextInt(cluster.running().size())).id;
    }

    private MemberId leaderOrAny(FuzzedCluster cluster) {
        MemberProcess leader = random.nextBoolean() ? cluster.leader() : null;
        return leader == null ? any(cluster) : leader.id;
    }

    private @Nullable MemberProcess choose(FuzzedCluster cluster, Predicate<MemberProcess> eligible) {
        choices.clear();
        for (MemberProcess process : cluster.running()) {
            if (eligible.test(process)) {
                choices.add(process);
            }
        }
        return choices.isEmpty() ? null : choices.get(random.nextInt(choices.size()));
    }

    private boolean maySync(MemberId member) {
        return isOver(diskHeldUntil, member) && (!mix.oneSlowDisk || member.value() != 1 || percent(3));
    }

    private boolean isOver(Map<MemberId, Integer> until, MemberId member) {
        return until.getOrDefault(member, 0) <= now;
    }

    private boolean percent(int chance) {
        return chance > 0 && random.nextInt(100) < chance;
    }
}
