package io.kvorum.simulation;

import io.kvorum.engine.join.JoinIds;
import io.kvorum.simulation.node.SimulatedNode;
import io.kvorum.spi.MemberId;
import io.kvorum.spi.consensus.Member;
import io.kvorum.spi.consensus.Membership;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/** Checks every committed membership change of a cluster that heals itself. */
final class MembershipCheck {
    /** Clocks drift by up to 0.1 %. */
    private static final double CLOCK_TOLERANCE = 0.99;

    /** A learner that has been unresponsive for this long no longer blocks the addition of the next one. */
    private static final Duration SILENCE_MAX = Duration.ofSeconds(30);

    private final World world;
    private final DataLosses losses;
    private final Duration promotionDelay;
    private final Consumer<JoinStep> onStep;
    private final Map<MemberId, Long> addedAt = new HashMap<>();

    MembershipCheck(World world, DataLosses losses, Duration promotionDelay, Consumer<JoinStep> onStep) {
        this.world = world;
        this.losses = losses;
        this.promotionDelay = promotionDelay;
        this.onStep = onStep;
    }

    void changed(Membership before, Membership after) {
        for (Member member : after.members()) {
            Optional<Member> earlier = before.find(member.id());
            if (earlier.isEmpty() && member.learner()) {
                added(member, after);
            } else if (earlier.filter(Member::learner).isPresent() && !member.learner()) {
                promoted(member.id());
            }
        }
        before.members().stream()
                .filter(member -> after.find(member.id()).isEmpty())
                .forEach(this::removed);
    }

    private void added(Member learner, Membership membership) {
        world.trace().say("committed: add " + learner);
        // The survivor of a lost majority has recovered. Another --force-new-cluster would remove this learner.
        world.fleet().nodes().forEach(SimulatedNode::stopForcing);
        addedAt.putIfAbsent(learner.id(), world.simulation().nanoseconds());
        boolean anotherIsActive = membership.members().stream()
                .filter(other -> other.learner() && !other.peerUrls().equals(learner.peerUrls()))
                .anyMatch(other -> !isAtLeastAsOld(other.id(), SILENCE_MAX));
        long addresses =
                membership.members().stream().map(Member::peerUrls).distinct().count();
        if (anotherIsActive || membership.members().size() > addresses + 1) {
            world.violations().add("one at a time: several members are being added in " + membership);
        }
        onStep.accept(JoinStep.ADDED);
    }

    private void promoted(MemberId member) {
        world.trace().say("committed: promote " + member);
        world.coverage().count(isReplacement(member) ? "members replaced" : "members that joined");
        SimulatedNode node = world.fleet().find(member);
        // The leader cannot know yet that a learner has lost its data since its last response.
        if (!losses.isLost(member) && (node == null || !world.recorder().hasData(member))) {
            world.violations().add("promotion: member " + member + " was promoted before it had any data");
        } else if (!isAtLeastAsOld(member, promotionDelay)) {
            world.violations().add("promotion: member " + member + " was promoted before the promotion delay");
        }
        onStep.accept(JoinStep.PROMOTED);
    }

    private void removed(Member member) {
        world.trace().say("committed: remove " + member);
        if (!member.learner() && losses.isIntact(member.id()) && !losses.wasHidden(member.id())) {
            world.violations().add("removal: member " + member.id() + " was removed although its data is intact");
        }
        onStep.accept(JoinStep.REMOVED);
    }

    private boolean isAtLeastAsOld(MemberId learner, Duration age) {
        return world.simulation().nanoseconds() - addedAt.getOrDefault(learner, 0L) >= CLOCK_TOLERANCE * age.toNanos();
    }

    private static boolean isReplacement(MemberId member) {
        return JoinIds.purposeOf(member).equals(Optional.of(JoinIds.Purpose.REPLACEMENT));
    }
}
