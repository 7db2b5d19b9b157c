package io.kvorum.simulation;

import io.kvorum.api.Reply;
import io.kvorum.api.etcdserverpb.AlarmRequest;
import io.kvorum.api.etcdserverpb.AlarmResponse;
import io.kvorum.engine.config.JoinPolicy;
import io.kvorum.engine.config.JoinSecret;
import io.kvorum.engine.config.PeerTrust;
import io.kvorum.engine.join.LocalData;
import io.kvorum.simulation.invariant.Limit;
import io.kvorum.simulation.node.Divergence;
import io.kvorum.simulation.node.SimulatedNode;
import io.kvorum.spi.ComponentException;
import io.kvorum.spi.MemberId;
import io.kvorum.spi.consensus.Bootstrap;
import io.kvorum.spi.consensus.Member;
import io.kvorum.spi.consensus.Membership;
import io.kvorum.spi.peer.PeerTransport;
import java.time.Duration;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.UnaryOperator;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * The healing scenario of a {@link ClusterRun}: members lose their data, join and leave, and an operator repairs only a
 * lost majority.
 *
 * <p>It adds these checks to the general ones:
 *
 * <ul>
 *   <li>No member ID is used again after its member has lost its state.
 *   <li>At most one cluster with a given cluster ID acknowledges writes: a run fails as soon as a founder that has lost its state bootstraps the
 *       cluster again.
 *   <li>Members are added one at a time, unless the previous learner is still not promoted after 30 seconds. A learner is not promoted before the
 *       promotion delay.
 *   <li>No intact voter is removed or declares its data lost, and no impostor is admitted.
 *   <li>The barrier of {@code kvorum await-founders} lets a founder pass that has never run, and refuses one whose start a running founder has
 *       applied. If a founder has run and passes because no such founder runs, the simulation counts that and skips the restore.
 *   <li>After the last fault, every process becomes a serving voter and every alarm is cleared.
 * </ul>
 */
final class SelfHealing {
    private static final Duration PROMOTION_DELAY = Duration.ofSeconds(5);

    /** Two replacements that each wait for the longest back-off. */
    private static final Duration HEALING_LIMIT = Duration.ofMinutes(25);

    private final World world;
    private final DataLosses losses;
    private final Hosts hosts;
    private final HealingFaults faults;
    private final StepCrashes crashes;
    private final MembershipCheck membership;
    private Optional<AlarmResponse> alarms = Optional.empty();

    SelfHealing(
            World world,
            JoinPolicy policy,
            Membership founders,
            int size,
            UnaryOperator<PeerTransport> decorate,
            BiFunction<Member, Bootstrap, SimulatedNode> addNode) {
        this.world = world;
        losses = new DataLosses(world, founders);
        hosts = new Hosts(world, policy, losses, founders, size, decorate, addNode);
        faults = new HealingFaults(world, hosts, losses);
        crashes = new StepCrashes(world, hosts);
        membership = new MembershipCheck(world, losses, PROMOTION_DELAY, crashes::reached);
        hosts.onStep(crashes::reached);
    }

    /** Only some runs use the default backoff, because such runs spend most of their time waiting. */
    static JoinPolicy drawPolicy(RandomGenerator random) {
        Duration backoff = Duration.ofSeconds(random.nextInt(8) == 0 ? 10 : random.nextInt(2));
        return new JoinPolicy(
                true, Optional.of(new JoinSecret("simulated join secret")), PeerTrust.ANYONE, PROMOTION_DELAY, backoff);
    }

    Hosts hosts() {
        return hosts;
    }

    DataLosses losses() {
        return losses;
    }

    HealingFaults faults() {
        return faults;
    }

    StepCrashes crashes() {
        return crashes;
    }

    MembershipCheck membership() {
        return membership;
    }

    /** Notifies a member's process if the member stopped because of data loss, and returns whether that was the cause. */
    boolean recordDataLoss(SimulatedNode node, @Nullable Throwable cause) {
        Optional<Throwable> loss = LocalData.lossIn(cause);
        loss.ifPresent(why -> {
            if (losses.isIntact(node.id())) {
                world.violations().add("false alarm: member " + node.id() + " gave up intact data: " + why);
            }
            world.coverage().count(losses.isRolledBack(node.id()) ? "rollbacks detected" : "corruptions detected");
            losses.forget(node);
            hosts.of(node)
                    .ifPresent(host ->
                            host.onDataLoss(node, new ComponentException(String.valueOf(why.getMessage()), why)));
        });
        return loss.isPresent();
    }

    /** Hashes cannot tell which member is right once a snapshot has copied the corruption. */
    void installedSnapshot(MemberId member) {
        if (Divergence.affects(world.fleet().find(member))) {
            losses.lose(member);
            losses.exceed(Limit.SPREAD_CORRUPTION);
        }
    }

    /** After the last fault, every host must become a serving voter with intact data, and every alarm must be cleared. */
    void requireWholeCluster() {
        faults.stop();
        crashes.disarm();
        hosts.inService().forEach(hosts::start);
        for (long second = 0;
                world.violations().isEmpty()
                        && !(isWhole()
                                && alarms.filter(list -> list.getAlarmsCount() == 0)
                                        .isPresent());
                second++) {
            if (second == HEALING_LIMIT.toSeconds()) {
                world.violations()
                        .add("healing: " + HEALING_LIMIT.toMinutes() + " minutes after the last fault, " + defect());
            }
            alarms = Optional.empty();
            if (isWhole()) {
                listAlarms();
            }
            world.simulation().runFor(Duration.ofSeconds(1));
        }
    }

    private String defect() {
        if (isWhole()) {
            return "the alarms are " + alarms.map(AlarmResponse::getAlarmsList);
        }
        long corrupt = hosts.inService().stream()
                .flatMap(host -> host.node().stream())
                .filter(node -> node.isAlive() && world.membership().voters().contains(node.id()))
                .filter(Divergence::affects)
                .count();
        return (2 * corrupt == world.membership().voters().size()
                        ? "half of the voters are corrupt: "
                        : "the cluster is not whole: ")
                + world.membership();
    }

    private void listAlarms() {
        Reply<AlarmResponse> reply = Reply.of(answer -> alarms = Optional.of(answer), failure -> {});
        world.root().call(world.fleet().nodes().get(0), AlarmRequest.getDefaultInstance(), reply);
    }

    private boolean isWhole() {
        return !faults.isAnyLeaving()
                && world.membership().members().size() == hosts.inService().size()
                && hosts.inService().stream()
                        .allMatch(host -> host.isMounted()
                                && host.node().filter(this::isHealthyVoter).isPresent());
    }

    private boolean isHealthyVoter(SimulatedNode node) {
        return node.isServing()
                && world.membership().voters().contains(node.id())
                && !losses.isRolledBack(node.id())
                && !Divergence.affects(node);
    }
}
