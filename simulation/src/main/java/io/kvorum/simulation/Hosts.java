package io.kvorum.simulation;

import io.kvorum.engine.config.JoinPolicy;
import io.kvorum.engine.join.Application;
import io.kvorum.engine.join.Decision;
import io.kvorum.engine.join.Founders;
import io.kvorum.engine.join.LocalData;
import io.kvorum.simulation.node.SimulatedNode;
import io.kvorum.spi.MemberId;
import io.kvorum.spi.consensus.Bootstrap;
import io.kvorum.spi.consensus.Member;
import io.kvorum.spi.consensus.Membership;
import io.kvorum.spi.peer.PeerTransport;
import io.kvorum.tck.sim.SimulatedRuntime;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/** Starts hosts as a server with {@code --auto-rejoin} and {@code --join} does: it restarts its member, or applies first. */
final class Hosts {
    private static final int SPARE_HOSTS = 2;

    /** Keeps the network IDs of impostors apart from those of hosts. */
    private static final int FIRST_IMPOSTOR_ID = 0x1000;

    private final World world;
    private final JoinPolicy policy;
    private final DataLosses losses;
    private final Membership founders;
    private final UnaryOperator<PeerTransport> decorate;
    private final BiFunction<Member, Bootstrap, SimulatedNode> addNode;
    private final List<Host> all = new ArrayList<>();
    private Consumer<JoinStep> onStep = step -> {};
    private Optional<SimulatedNode> admitted = Optional.empty();
    private int processes;

    Hosts(
            World world,
            JoinPolicy policy,
            DataLosses losses,
            Membership founders,
            UnaryOperator<PeerTransport> decorate,
            BiFunction<Member, Bootstrap, SimulatedNode> addNode) {
        this.world = world;
        this.policy = policy;
        this.losses = losses;
        this.founders = founders;
        this.decorate = decorate;
        this.addNode = addNode;
        int size = founders.members().size();
        for (int number = 1; number <= size + SPARE_HOSTS; number++) {
            Host host = new Host(number, number <= size);
            if (host.isFounder()) {
                host.assign(world.fleet().find(host.firstId()));
            }
            all.add(host);
        }
    }

    void onStep(Consumer<JoinStep> listener) {
        onStep = listener;
    }

    List<Host> all() {
        return all;
    }

    List<Host> inService() {
        return all.stream().filter(Host::isInService).toList();
    }

    Optional<Host> of(SimulatedNode node) {
        return all.stream()
                .filter(host -> host.node().equals(Optional.of(node)))
                .findFirst();
    }

    /** Whether a member that is down may start now. If not, its host applies, and starts a member when it is admitted. */
    boolean mayStart(SimulatedNode node) {
        if (admitted.equals(Optional.of(node))) {
            admitted = Optional.empty();
            return true;
        }
        Optional<Host> host = of(node);
        host.ifPresent(this::applyIfNeeded);
        return host.isPresent() && !host.get().isApplying();
    }

    /** Returns whether the member's host was applying. */
    boolean crashApplicant(SimulatedNode node, Duration down) {
        Optional<Host> applying = of(node).filter(Host::isApplying);
        applying.ifPresent(host -> {
            host.stopApplicant();
            startLater(host, down);
        });
        return applying.isPresent();
    }

    void startLater(Host host, Duration delay) {
        world.simulation().after(delay, () -> start(host));
    }

    void start(Host host) {
        applyIfNeeded(host);
        host.node().ifPresent(world.faults()::startIfDown);
    }

    /** Starts a second process with a host's flags at another address. It must never be admitted. */
    void impersonate(Host host, Duration duration) {
        int id = FIRST_IMPOSTOR_ID + processes;
        ApplicantProcess impostor = process(new MemberId(id), List.of("http://impostor-" + id + ":2380"));
        impostor.apply(application(host, new LocalData.Empty()), () -> {}, decision -> {
            if (decision instanceof Decision.Join || decision instanceof Decision.Found) {
                world.violations()
                        .add("callback: a process that does not hold the address of " + host.name() + " got "
                                + decision);
            }
        });
        world.simulation().after(duration, impostor::stop);
    }

    private void applyIfNeeded(Host host) {
        boolean running =
                host.isApplying() || host.node().filter(SimulatedNode::isAlive).isPresent();
        Optional<LocalData> data = host.localData();
        if (running || !host.isInService() || data.isEmpty()) {
            return;
        }
        world.trace().say(host.name() + " applies with " + data.get());
        ApplicantProcess process = process(host.node().map(SimulatedNode::id).orElse(host.firstId()), host.peerUrls());
        host.startedApplicant(process);
        Runnable recordAgreement = () -> {
            host.recordAgreement();
            onStep.accept(JoinStep.AGREED);
        };
        process.apply(application(host, data.get()), recordAgreement, decision -> follow(host, data.get(), decision));
        onStep.accept(JoinStep.APPLYING);
    }

    private ApplicantProcess process(MemberId networkId, List<String> listenUrls) {
        String name = "applicant." + ++processes;
        SimulatedRuntime runtime = new SimulatedRuntime(world.simulation(), name, Path.of(name));
        return new ApplicantProcess(runtime, world.network(), networkId, listenUrls, decorate);
    }

    private Application application(Host host, LocalData data) {
        return new Application(
                host.name(),
                host.peerUrls(),
                host.isFounder()
                        ? Optional.of(new Founders(SimulatedNode.CLUSTER_ID, host.firstId(), founders))
                        : Optional.empty(),
                all.stream().flatMap(any -> any.peerUrls().stream()).toList(),
                true,
                true,
                false,
                policy.secret(),
                data);
    }

    private void follow(Host host, LocalData data, Decision decision) {
        world.trace().say(host.name() + " got " + decision);
        host.stopApplicant();
        if (decision instanceof Decision.Found) {
            resume(host, host.firstId(), "second cluster");
        } else if (!(decision instanceof Decision.Join join)) {
            world.violations().add("healing: " + host.name() + " with " + data + " was not admitted: " + decision);
        } else if (world.fleet().find(join.id()) != null) {
            resume(host, join.id(), "old ID");
        } else {
            host.node().ifPresent(world.fleet()::retire);
            host.node().ifPresent(old -> old.disk().discard());
            Member member = new Member(join.id(), host.peerUrls(), true);
            host.assign(addNode.apply(member, new Bootstrap.Join(join.membership())));
            startAdmitted(host.node().orElseThrow());
        }
    }

    private void resume(Host host, MemberId id, String rule) {
        SimulatedNode node = world.fleet().find(id);
        if (losses.hasForgotten(id) || !host.node().equals(Optional.of(node))) {
            world.violations()
                    .add(rule + ": " + host.name() + " starts again as member " + id + ", whose state is lost");
            return;
        }
        losses.resumed(id);
        startAdmitted(node);
    }

    private void startAdmitted(SimulatedNode node) {
        admitted = Optional.of(node);
        world.faults().startIfDown(node);
        admitted = Optional.empty();
        onStep.accept(JoinStep.DECIDED);
    }
}
