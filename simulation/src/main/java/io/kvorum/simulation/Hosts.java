package io.kvorum.simulation;

import io.kvorum.engine.config.JoinPolicy;
import io.kvorum.engine.join.Applicant;
import io.kvorum.engine.join.Application;
import io.kvorum.engine.join.ClusterEvidence;
import io.kvorum.engine.join.Decision;
import io.kvorum.engine.join.Founders;
import io.kvorum.engine.join.LocalData;
import io.kvorum.simulation.host.ApplicantProcess;
import io.kvorum.simulation.host.CertificateCheck;
import io.kvorum.simulation.host.HostDirectory;
import io.kvorum.simulation.host.HostVolume;
import io.kvorum.simulation.host.MountPoint;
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
import java.util.function.Function;
import java.util.function.UnaryOperator;

/** Starts processes with {@code --auto-rejoin} and {@code --join} on the hosts, and checks which members they start. */
final class Hosts {
    private static final int SPARE_HOSTS = 2;

    /** Keeps the network IDs of impostors apart from those of hosts. */
    private static final int FIRST_IMPOSTOR_ID = 0x1000;

    private static final List<String> FORMER_MEMBER = List.of("http://former-member:2380");

    private final World world;
    private final JoinPolicy policy;
    private final DataLosses losses;
    private final Membership founders;
    private final Restores restores;
    private final UnaryOperator<PeerTransport> decorate;
    private final BiFunction<Member, Bootstrap, SimulatedNode> addNode;
    private final List<Host> all = new ArrayList<>();
    private Function<Host, MountPoint> mountPoints = host -> new MountPoint(host::visibleVolume);
    private Consumer<JoinStep> onStep = step -> {};
    private Optional<SimulatedNode> starting = Optional.empty();
    private boolean flagsOutdated;
    private int processes;

    /** @param size the number of hosts that the cluster normally has; the first of them are the founders */
    Hosts(
            World world,
            JoinPolicy policy,
            DataLosses losses,
            Membership founders,
            int size,
            UnaryOperator<PeerTransport> decorate,
            BiFunction<Member, Bootstrap, SimulatedNode> addNode) {
        this.world = world;
        this.policy = policy;
        this.losses = losses;
        this.founders = founders;
        this.restores = new Restores(world, losses, founders);
        this.decorate = decorate;
        this.addNode = addNode;
        boolean manualFounding = world.simulation().random("founding").nextInt(4) == 0;
        world.coverage().add("foundings without --auto-rejoin", manualFounding ? 1 : 0);
        for (int number = 1; number <= size + SPARE_HOSTS; number++) {
            Host host = new Host(
                    number,
                    number <= founders.members().size(),
                    world.simulation().random("host " + number));
            if (host.isFounder()) {
                host.setManual(manualFounding);
                host.setNode(world.fleet().find(host.firstId()));
                host.visibleVolume().assign(host.node().orElseThrow());
            }
            all.add(host);
        }
    }

    void setMountPoints(Function<Host, MountPoint> other) {
        mountPoints = other;
    }

    void onStep(Consumer<JoinStep> listener) {
        onStep = listener;
    }

    void reached(JoinStep step) {
        onStep.accept(step);
    }

    Restores restores() {
        return restores;
    }

    List<Host> all() {
        return all;
    }

    /** All hosts except the spares. */
    List<Host> regular() {
        return all.subList(0, all.size() - SPARE_HOSTS);
    }

    List<Host> inService() {
        return all.stream().filter(Host::isInService).toList();
    }

    Optional<Host> of(SimulatedNode node) {
        return all.stream()
                .filter(host -> host.node().equals(Optional.of(node)))
                .findFirst();
    }

    /** Only a host's process may start a member. If the host has no process, this starts one, which decides what to run. */
    boolean mayStart(SimulatedNode node) {
        if (starting.equals(Optional.of(node))) {
            starting = Optional.empty();
            return true;
        }
        of(node).ifPresent(this::start);
        return false;
    }

    /** Crashes the host's process if it runs without a member, and returns whether it did. */
    boolean crashApplicant(SimulatedNode node, Duration down) {
        Optional<Host> applying = of(node).filter(Host::isApplying);
        applying.ifPresent(host -> {
            host.stopProcess();
            startLater(host, down);
        });
        return applying.isPresent();
    }

    void startLater(Host host, Duration delay) {
        world.simulation().after(delay, () -> start(host));
    }

    void start(Host host) {
        if (host.isInService() && host.isSwitchedOn() && host.process().isEmpty()) {
            host.stopProcess();
            HostDirectory directory = new HostDirectory(
                    mountPoints.apply(host),
                    world.simulation(),
                    world.violations(),
                    id -> losses.isIntact(id) && !world.membership().removed().contains(id));
            HostProcess process = new HostProcess(world, this, host, directory);
            host.started(process);
            process.start();
        }
    }

    /**
     * From their next start, hosts that are in the membership know only a former member's address, and never bootstrap
     * a cluster.
     */
    void setFlagsOutdated(boolean outdated) {
        flagsOutdated = outdated;
    }

    Application flagsOf(Host host) {
        boolean outdated = flagsOutdated
                && world.membership().members().stream()
                        .anyMatch(member -> member.peerUrls().equals(host.peerUrls()));
        return new Application(
                host.name(),
                host.peerUrls(),
                host.isFounder()
                        ? Optional.of(new Founders(SimulatedNode.CLUSTER_ID, host.firstId(), founders))
                        : Optional.empty(),
                outdated
                        ? FORMER_MEMBER
                        : all.stream()
                                .filter(other -> other.isListed() && !other.equals(host))
                                .flatMap(other -> other.peerUrls().stream())
                                .toList(),
                true,
                true,
                outdated,
                policy.secret(),
                new LocalData.Empty());
    }

    /** Starts a second process with a host's flags at another address. It must never be admitted. */
    void impersonate(Host host, Duration duration) {
        int id = FIRST_IMPOSTOR_ID + processes;
        ApplicantProcess impostor = applicant(new MemberId(id), List.of("http://impostor-" + id + ":2380"), decorate);
        impostor.apply(flagsOf(host), new NoDirectory(), new ClusterEvidence(), decision -> {
            if (decision instanceof Decision.Join || decision instanceof Decision.Found) {
                world.violations()
                        .add("callback: a process that does not hold the address of " + host.name() + " got "
                                + decision);
            }
        });
        world.simulation().after(duration, impostor::stop);
    }

    /** For an impostor, which never restarts, and for the barrier, which never agrees. */
    static final class NoDirectory implements Applicant.Directory {
        @Override
        public boolean isUnchanged() {
            return true;
        }

        @Override
        public void recordAgreement() {
            // There is nothing to write to.
        }
    }

    ApplicantProcess applicantOf(Host host) {
        return applicant(
                host.node().map(SimulatedNode::id).orElse(host.firstId()),
                host.peerUrls(),
                transport -> decorate.apply(new CertificateCheck(transport, host::hasValidCertificate)));
    }

    private ApplicantProcess applicant(
            MemberId networkId, List<String> listenUrls, UnaryOperator<PeerTransport> decorator) {
        String name = "applicant." + ++processes;
        SimulatedRuntime runtime = new SimulatedRuntime(world.simulation(), name, Path.of(name));
        return new ApplicantProcess(runtime, world.network(), networkId, listenUrls, decorator);
    }

    /** Reports a violation unless the host is admitted. Only a removed member may be told to stay out. */
    void check(Host host, LocalData data, Decision decision) {
        boolean admissible = decision instanceof Decision.Found
                || decision instanceof Decision.Join
                || decision instanceof Decision.DirectoryChanged
                || decision instanceof Decision.StayOut && data instanceof LocalData.Removed;
        if (!admissible) {
            world.violations().add("healing: " + host.name() + " with " + data + " was not admitted: " + decision);
        }
    }

    /**
     * Returns the member that the volume's identity names. A founder that restarts after losing its state creates a second cluster with
     * the same ID, which is reported before that cluster can acknowledge a write.
     *
     * @return empty after a violation
     */
    Optional<SimulatedNode> admit(Host host, HostVolume volume, MemberId id, Bootstrap bootstrap) {
        SimulatedNode known = world.fleet().find(id);
        if (known == null) {
            volume.assign(addNode.apply(new Member(id, host.peerUrls(), true), bootstrap));
            if (!host.isMounted()) {
                world.coverage().count("replacements below a mount point");
                losses.lose(id);
            }
        } else if (losses.hasForgotten(id) || !volume.node().equals(Optional.of(known))) {
            world.violations()
                    .add((bootstrap instanceof Bootstrap.New ? "second cluster: " : "old ID: ") + host.name()
                            + " starts again as member " + id + ", whose state is lost");
            return Optional.empty();
        } else if (host.isMounted()) {
            losses.resumed(id);
        }
        return volume.node();
    }

    void startMember(Host host, SimulatedNode node) {
        show(host, node);
        node.setName(host.name());
        starting = Optional.of(node);
        world.faults().startIfDown(node);
        starting = Optional.empty();
    }

    /** Makes this member the host's only one in the fleet. */
    void show(Host host, SimulatedNode node) {
        if (!host.node().equals(Optional.of(node))) {
            host.node().ifPresent(world.fleet()::retire);
            host.setNode(node);
            if (!world.fleet().isMeantToRun(node)) {
                world.fleet().recall(node);
            }
        }
    }
}
