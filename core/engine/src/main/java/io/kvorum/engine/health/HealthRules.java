package io.kvorum.engine.health;

import io.kvorum.api.etcdserverpb.AlarmType;
import io.kvorum.api.etcdserverpb.Member;
import io.kvorum.api.kvorumpb.ClusterHealthResponse;
import io.kvorum.api.kvorumpb.ClusterHealthResponse.State;
import io.kvorum.api.kvorumpb.MemberHealth;
import io.kvorum.api.kvorumpb.MemberHealth.Condition;
import io.kvorum.spi.MemberId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Derives the state of a cluster from the conditions of its members.
 *
 * @param hasLeader whether a leader is known and responds
 * @param needsQuorum false if the log is stored elsewhere, so that one voting member is enough
 * @param troubles what consensus reports
 * @param problems why members cannot catch up, in their own words
 */
record HealthRules(
        List<MemberHealth> members,
        boolean hasLeader,
        boolean needsQuorum,
        Set<AlarmType> alarms,
        List<String> troubles,
        Map<MemberId, String> problems) {
    private static final Set<Condition> ABSENT =
            Set.of(Condition.UNREACHABLE, Condition.NOT_STARTED, Condition.BEING_REPLACED);
    private static final Set<Condition> HEALING =
            Set.of(Condition.CATCHING_UP, Condition.AWAITING_PROMOTION, Condition.BEING_REPLACED);

    /** The summary names at most this many impaired members; the rest are only counted. */
    private static final int NAMED_MAX = 5;

    ClusterHealthResponse assess() {
        List<Condition> voters = members.stream()
                .filter(member -> !member.getMember().getIsLearner())
                .map(MemberHealth::getCondition)
                .toList();
        int needed = needsQuorum ? voters.size() / 2 + 1 : 1;
        long reachable = voters.stream().filter(one -> !ABSENT.contains(one)).count();
        List<MemberHealth> impaired = members.stream()
                .filter(member -> member.getCondition() != Condition.OK)
                .toList();
        List<String> sentences = new ArrayList<>();
        int tolerated = 0;
        State state;
        if (needsQuorum && reachable < needed) {
            state = State.NO_QUORUM;
            sentences.add("This member reaches " + reachable + " of " + voters.size() + " voting members and needs "
                    + needed + ", so it cannot serve writes. Start the others or repair the network.");
        } else if (!hasLeader) {
            state = State.NO_LEADER;
            sentences.add("Writes wait until a member becomes the leader.");
        } else {
            tolerated = Math.max(
                    0, (int) voters.stream().filter(Condition.OK::equals).count() - needed);
            state = stateWithLeader(impaired);
            sentences.add(tolerance(tolerated, voters.size(), !impaired.isEmpty()));
        }
        impaired.stream().limit(NAMED_MAX).map(this::describe).forEach(sentences::add);
        if (impaired.size() > NAMED_MAX) {
            sentences.add("In all, " + impaired.size() + " members are affected.");
        }
        if (alarms.contains(AlarmType.NOSPACE)) {
            sentences.add("The NOSPACE alarm blocks writes.");
        }
        if (alarms.contains(AlarmType.CORRUPT)) {
            sentences.add("The CORRUPT alarm blocks writes.");
        }
        // Raft's troubles would name the impaired members a second time.
        if (impaired.isEmpty() || !needsQuorum) {
            troubles.forEach(
                    trouble -> sentences.add("Consensus reports: " + trouble + (trouble.endsWith(".") ? "" : ".")));
        }
        return ClusterHealthResponse.newBuilder()
                .setState(state)
                .setSummary(String.join(" ", sentences))
                .setFailuresTolerated(tolerated)
                .addAllMembers(members)
                .build();
    }

    /** Adds a problem that only an operator can remove. */
    static ClusterHealthResponse withProblem(ClusterHealthResponse health, String problem) {
        boolean wasBetter = health.getState() == State.HEALTHY || health.getState() == State.HEALING;
        return health.toBuilder()
                .setState(wasBetter ? State.DEGRADED : health.getState())
                .setSummary(health.getSummary() + " " + problem + ".")
                .build();
    }

    private State stateWithLeader(List<MemberHealth> impaired) {
        if (impaired.isEmpty()) {
            return alarms.isEmpty() && troubles.isEmpty() ? State.HEALTHY : State.DEGRADED;
        }
        // A replacement clears the CORRUPT alarm, but NOSPACE may need an operator.
        boolean healing = impaired.stream()
                .allMatch(member -> HEALING.contains(member.getCondition())
                        && problemOf(member).isEmpty());
        return healing && !alarms.contains(AlarmType.NOSPACE) ? State.HEALING : State.DEGRADED;
    }

    private String tolerance(int failures, int voters, boolean impaired) {
        if (failures == 0) {
            return voters == 1
                    ? "The cluster has a single voting member, so it tolerates no failure."
                    : "The cluster tolerates no " + (impaired ? "further " : "") + "failure.";
        }
        return "The cluster tolerates " + failures + (impaired ? " more" : "")
                + (failures == 1 ? " failure" : " failures")
                + (needsQuorum ? "." : " while its database is available.");
    }

    private Optional<String> problemOf(MemberHealth health) {
        return Optional.ofNullable(problems.get(new MemberId(health.getMember().getID())))
                .filter(problem -> health.getCondition() == Condition.CATCHING_UP);
    }

    private String describe(MemberHealth health) {
        Member member = health.getMember();
        String name = member.getName().isEmpty() ? Long.toHexString(member.getID()) : member.getName();
        return (member.getIsLearner() ? "Learner " : "Member ")
                + name
                + switch (health.getCondition()) {
                    case NOT_STARTED -> " has not started.";
                    case CATCHING_UP ->
                        problemOf(health)
                                .map(problem -> " cannot catch up: " + problem + ".")
                                .orElse(" is catching up.");
                    case AWAITING_PROMOTION -> " has caught up and awaits promotion.";
                    case BEING_REPLACED -> " is being replaced.";
                    case CORRUPT -> " is corrupt.";
                    default -> " is not reachable.";
                };
    }
}
