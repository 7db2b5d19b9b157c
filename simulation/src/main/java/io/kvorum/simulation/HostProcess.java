package io.kvorum.simulation;

import io.kvorum.engine.cluster.MembersProtocol.Members;
import io.kvorum.engine.join.Applicant;
import io.kvorum.engine.join.Application;
import io.kvorum.engine.join.ClusterEvidence;
import io.kvorum.engine.join.Decision;
import io.kvorum.engine.lifecycle.Admission;
import io.kvorum.engine.lifecycle.LifeCycle;
import io.kvorum.engine.lifecycle.MemberRunner;
import io.kvorum.engine.lifecycle.Stop;
import io.kvorum.server.directory.LocalDirectory;
import io.kvorum.simulation.host.ApplicantProcess;
import io.kvorum.simulation.host.HostDirectory;
import io.kvorum.simulation.host.HostLookup;
import io.kvorum.simulation.host.HostVolume;
import io.kvorum.simulation.host.MountPoint;
import io.kvorum.simulation.node.HostedStart;
import io.kvorum.simulation.node.SimulatedNode;
import io.kvorum.spi.ComponentException;
import io.kvorum.spi.MemberId;
import io.kvorum.spi.consensus.Bootstrap;
import io.kvorum.tck.sim.SimulatedCrash;
import io.kvorum.tck.sim.disk.CrashLoss;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;

/** A server process on a {@link Host}. It runs the real {@link LifeCycle} and {@link DataDirectory}, and ends when its member crashes. */
final class HostProcess implements Admission, MemberRunner {
    /**
     * The simulated transport drops a removed member's messages, whereas a real one notifies the sender. This delay
     * models the notification.
     */
    private static final Duration REMOVAL_NOTICE_DELAY = Duration.ofSeconds(2);

    private static final Duration RESTART_DELAY = Duration.ofMillis(500);

    private final World world;
    private final Hosts hosts;
    private final Host host;
    private final MountPoint mountPoint;
    private final LocalDirectory directory;
    private final Application flags;
    private final LifeCycle lifeCycle;
    private Optional<ApplicantProcess> applicant = Optional.empty();
    private Optional<Run> run = Optional.empty();
    private boolean killed;
    private boolean mustBeRefused;

    private record Run(SimulatedNode node, int life, CompletableFuture<Stop> stop) {
        boolean isAlive() {
            return node.isAlive() && node.lives() == life;
        }
    }

    HostProcess(World world, Hosts hosts, Host host, HostDirectory source) {
        this.world = world;
        this.hosts = hosts;
        this.host = host;
        this.mountPoint = source.files();
        this.directory = new LocalDirectory(source, true);
        this.flags = hosts.flagsOf(host);
        boolean forced = host.node().filter(SimulatedNode::isForced).isPresent();
        this.lifeCycle = new LifeCycle(
                forced ? LifeCycle.Mode.FORCE_NEW : host.isManual() ? LifeCycle.Mode.MANUAL : LifeCycle.Mode.REJOIN,
                directory,
                new HostLookup(flags, this::askPeers),
                this,
                this,
                this::later);
    }

    void start() {
        hosts.restores()
                .barrierOf(host)
                .ifPresentOrElse(
                        barrier -> world.simulation()
                                .after(hosts.restores().drawDelay(), () -> guarded(() -> awaitFounders(barrier))),
                        this::startServer);
    }

    private void awaitFounders(Restores.Barrier barrier) {
        world.trace().say(host.name() + " awaits the founders");
        ApplicantProcess process = hosts.applicantOf(host);
        applicant = Optional.of(process);
        process.delayProbes(hosts.restores().drawDelay());
        process.apply(barrier.application(), new Hosts.NoDirectory(), new ClusterEvidence(), decision -> {
            stopApplicant();
            if (barrier.follow(decision)) {
                restart();
            } else {
                startServer();
            }
        });
        hosts.reached(JoinStep.APPLYING);
    }

    private void startServer() {
        // Founders need the same flags: one with --auto-rejoin waits for ever beside one that has founded without it.
        if (world.hadLeader()) {
            host.setManual(false);
        }
        lifeCycle.start().thenAccept(stop -> later(() -> exit(stop)));
    }

    private void later(Runnable task) {
        world.simulation().after(Duration.ZERO, () -> guarded(task));
    }

    /** Ends the process if the task crashes in a disk operation, or fails because of an injected disk fault. */
    private void guarded(Runnable task) {
        try {
            if (!killed) {
                task.run();
            }
        } catch (SimulatedCrash crash) {
            world.coverage().count("crashes while writing the data directory");
            restart();
        } catch (ComponentException failure) {
            exit(Stop.of(failure));
        }
    }

    private void restart() {
        kill();
        hosts.startLater(host, RESTART_DELAY);
    }

    /** The service manager restarts a process that exits, for example because no other member confirms a removal. */
    private void exit(Stop stop) {
        if (mustBeRefused) {
            world.coverage().count("refused starts without --auto-rejoin");
        } else if (FaultInjector.isExcused(stop.failure())) {
            world.coverage().count("failed writes to the data directory");
        } else if (stop.kind() == Stop.Kind.FAILED) {
            throw new IllegalStateException(host.name() + " exits: " + stop.failure(), stop.failure());
        }
        world.trace().say(host.name() + " exits: " + stop.finding());
        restart();
    }

    boolean isAlive() {
        return !killed && run.map(Run::isAlive).orElse(true);
    }

    boolean hasMember() {
        return run.isPresent();
    }

    void kill() {
        if (!killed && !hasMember()) {
            mountPoint.visible().disk().crash(host.drawLoss());
        }
        killed = true;
        directory.close();
        stopApplicant();
    }

    private void stopApplicant() {
        applicant.ifPresent(ApplicantProcess::stop);
        applicant = Optional.empty();
    }

    /** The member has halted, or has failed to start, because its data is unusable. */
    void onDataLoss(SimulatedNode node, RuntimeException cause) {
        if (!killed && run.filter(own -> own.node() == node).isPresent()) {
            if (node.runtime().halted() != null) {
                guarded(() -> lifeCycle.onHalt(Stop.of(cause)));
                later(() -> node.crash(CrashLoss.NOTHING));
            }
            stopped(Stop.of(cause));
        }
    }

    /** Stops the member, if it runs, while the process continues. */
    void halt(Stop stop) {
        run.filter(Run::isAlive).ifPresent(own -> {
            world.trace().say(own.node().id() + " stops: " + stop.finding());
            Stop reported =
                    own.node().isServing() ? stop.afterServing(own.node().removedMembers()) : stop;
            own.node().crash(CrashLoss.NOTHING);
            stopped(reported);
        });
    }

    private void stopped(Stop stop) {
        Run finished = run.orElseThrow();
        run = Optional.empty();
        directory.close();
        finished.stop().complete(stop);
    }

    /**
     * As in etcd, a wiped founder without {@code --auto-rejoin} is stopped only by a peer that remembers it. If no such peer responds,
     * the operator restarts the process with that flag.
     */
    private CompletionStage<List<Members>> askPeers() {
        applicant = Optional.of(hosts.applicantOf(host));
        boolean wiped = world.hadLeader();
        MemberId id = host.firstId();
        return applicant
                .get()
                .askMembers(flags.contactUrls())
                .thenApplyAsync(
                        responses -> {
                            stopApplicant();
                            mustBeRefused = !host.isFounder()
                                    || responses.stream()
                                            .anyMatch(cluster ->
                                                    cluster.removed().contains(id) || cluster.hasStarted(id));
                            if (!mustBeRefused && (wiped || !host.isMounted())) {
                                restart();
                            }
                            return responses;
                        },
                        this::later);
    }

    @Override
    public Application application(boolean hasRun) {
        return flags;
    }

    @Override
    public CompletionStage<Decision> apply(
            Application application, Applicant.Directory files, ClusterEvidence evidence) {
        world.trace().say(host.name() + " applies with " + application.data());
        ApplicantProcess process = hosts.applicantOf(host);
        applicant = Optional.of(process);
        CompletableFuture<Decision> decided = new CompletableFuture<>();
        process.apply(application, new ReportedAgreement(files), evidence, decision -> {
            world.trace().say(host.name() + " got " + decision);
            stopApplicant();
            hosts.check(host, application.data(), decision);
            decided.complete(decision);
        });
        hosts.reached(JoinStep.APPLYING);
        return decided;
    }

    @Override
    public void prepare() {
        // Simulated ports are never in use.
    }

    @Override
    public CompletionStage<Stop> run(Bootstrap bootstrap) {
        boolean admitted = bootstrap instanceof Bootstrap.New || bootstrap instanceof Bootstrap.Join;
        host.setManual(false);
        CompletableFuture<Stop> stop = new CompletableFuture<>();
        if (directory.isReplaced()) {
            return CompletableFuture.completedFuture(Mounts.replaced());
        }
        HostVolume volume = mountPoint.visible();
        MemberId id = directory.current().identity().orElseThrow().memberId();
        Optional<SimulatedNode> member = admitted ? hosts.admit(host, volume, id, bootstrap) : volume.node();
        member.ifPresent(node -> {
            Run started = new Run(node, node.lives() + 1, stop);
            run = Optional.of(started);
            node.startNextIn(new HostedStart(directory.current(), bootstrap));
            hosts.startMember(host, node);
            if (admitted) {
                hosts.reached(JoinStep.DECIDED);
            }
            watchRemoval(started);
        });
        return stop;
    }

    private void watchRemoval(Run watched) {
        world.simulation().after(REMOVAL_NOTICE_DELAY, () -> {
            if (killed || !watched.isAlive()) {
                return;
            }
            if (world.membership().removed().contains(watched.node().id())) {
                halt(Stop.removed());
            } else {
                watchRemoval(watched);
            }
        });
    }

    private final class ReportedAgreement implements Applicant.Directory {
        private final Applicant.Directory files;

        ReportedAgreement(Applicant.Directory files) {
            this.files = files;
        }

        @Override
        public boolean isUnchanged() {
            AtomicBoolean unchanged = new AtomicBoolean();
            guarded(() -> unchanged.set(files.isUnchanged()));
            return unchanged.get();
        }

        @Override
        public void recordAgreement() {
            guarded(files::recordAgreement);
            hosts.reached(JoinStep.AGREED);
        }
    }
}
