package io.kvorum.server.wiring;

import com.google.inject.Guice;
import com.google.inject.Injector;
import com.google.inject.Stage;
import io.kvorum.api.rpc.Services;
import io.kvorum.engine.Engine;
import io.kvorum.server.bootstrap.Birth;
import io.kvorum.server.bootstrap.NameService;
import io.kvorum.server.bootstrap.SystemNameService;
import io.kvorum.server.clients.ClientPort;
import io.kvorum.server.clients.ServedAddress;
import io.kvorum.server.config.Configuration;
import io.kvorum.server.config.Configuration.ChosenParts;
import io.kvorum.server.config.Release;
import io.kvorum.server.config.setting.MemberSettings;
import io.kvorum.server.directory.DataDirectory;
import io.kvorum.server.directory.NodeIdentity;
import io.kvorum.server.runtime.OpenResources;
import io.kvorum.server.runtime.SystemClock;
import io.kvorum.server.runtime.ThreadedNodeRuntime;
import io.kvorum.spi.ComponentException;
import io.kvorum.spi.NewerDataException;
import io.kvorum.spi.consensus.Bootstrap;
import io.kvorum.spi.consensus.Consensus;
import io.kvorum.spi.consensus.ConsensusStatus;
import io.kvorum.spi.consensus.Membership;
import io.kvorum.spi.peer.PeerTransport;
import io.kvorum.spi.runtime.Clock;
import io.kvorum.spi.storage.StorageBackend;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A running member. {@link #start} returns when it serves (C80), {@link #close} when everything is on disk and given back.
 *
 * <p>A node that halts by itself closes itself too; {@link #halted()} tells.
 */
public final class Node implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Node.class);
    private static final Duration DRAIN_LIMIT = Duration.ofSeconds(7);
    private static final Duration HANDOVER_LIMIT = Duration.ofSeconds(7);
    private static final Duration STORAGE_CLOSE_LIMIT = Duration.ofSeconds(30);

    private final OpenResources resources;
    private final ThreadedNodeRuntime runtime;
    private final ClientPort clients;
    private final NodeIdentity identity;
    private final Services services;
    private final ChosenParts parts;
    private final CompletableFuture<ThreadedNodeRuntime.Halt> halted = new CompletableFuture<>();
    private volatile boolean closed;

    private Node(
            OpenResources resources,
            ThreadedNodeRuntime runtime,
            ClientPort clients,
            NodeIdentity identity,
            Services services,
            ChosenParts parts) {
        this.resources = resources;
        this.runtime = runtime;
        this.clients = clients;
        this.identity = identity;
        this.services = services;
        this.parts = parts;
    }

    /**
     * Starts a member and waits until it serves. Blocks.
     *
     * @throws ComponentException with a sentence if it cannot start; everything is closed again then
     */
    public static Node start(Configuration configuration) {
        return start(configuration, SystemClock.INSTANCE);
    }

    /** The same for a member that takes the time from {@code clock}. */
    public static Node start(Configuration configuration, Clock clock) {
        return start(configuration, new ServingModule(new SystemNameService(), clock), othersServe -> {});
    }

    /**
     * The same for a member that may take its time before it serves.
     *
     * @param warmUp called before clients come if the member returns to a cluster; blocks no longer than what it is given says that
     *     another member leads, to whom clients can go
     */
    public static Node start(Configuration configuration, Consumer<BooleanSupplier> warmUp) {
        return start(configuration, new SystemNameService(), warmUp);
    }

    static Node start(Configuration configuration, NameService names, Consumer<BooleanSupplier> warmUp) {
        return start(configuration, new ServingModule(names, SystemClock.INSTANCE), warmUp);
    }

    private static Node start(Configuration configuration, ServingModule serving, Consumer<BooleanSupplier> warmUp) {
        OpenResources resources = new OpenResources();
        try {
            return start(configuration, serving, warmUp, resources);
        } catch (RuntimeException | Error failure) {
            resources.close();
            throw Contexts.asComponentException("the member cannot start", failure, configuration);
        }
    }

    private static Node start(
            Configuration configuration,
            ServingModule serving,
            Consumer<BooleanSupplier> warmUp,
            OpenResources resources) {
        Injector injector = Guice.createInjector(
                Stage.DEVELOPMENT,
                MemberModule.byReflection(new MemberModule(configuration, resources)),
                MemberModule.byReflection(serving));
        // What may be refused comes before anything is asked or written (C74).
        injector.getInstance(Audit.class);
        injector.getInstance(Tracing.class);
        ClientPort clients = injector.getInstance(ClientPort.class);
        PeerPortHold hold = injector.getInstance(PeerPortHold.class);
        NodeIdentity identity = injector.getInstance(NodeIdentity.class);
        Engine engine = injector.getInstance(Engine.class);
        ThreadedNodeRuntime runtime = injector.getInstance(ThreadedNodeRuntime.class);
        StorageBackend storage = injector.getInstance(StorageBackend.class);
        MemberMetrics.register(runtime.metrics(), configuration, storage);
        startConsensus(injector);
        // Consensus has made its channels by now: nothing arrives unheard.
        hold.close();
        startPeers(injector.getInstance(PeerTransport.class), configuration);
        Services services = injector.getInstance(Services.class);
        clients.beginMonitoring(services);
        awaitReady(engine, runtime, configuration);
        if (storage.limits().durable()) {
            DataDirectory directory = injector.getInstance(DataDirectory.class);
            directory.reach(NodeIdentity.Stage.STARTED);
            directory.noteRelease(Release.own());
        }
        if (injector.getInstance(Birth.class).bootstrap() instanceof Bootstrap.Restart) {
            Consensus consensus = injector.getInstance(Consensus.class);
            warmUp.accept(() -> anotherLeads(consensus.status()));
        }
        clients.serve(services);
        Node node = new Node(resources, runtime, clients, identity, services, configuration.parts());
        // The calls of a node that was halted are never answered: their connections end, and clients go elsewhere.
        resources.opened(
                "client calls",
                () -> clients.drain(runtime.halted().toCompletableFuture().isDone() ? Duration.ZERO : DRAIN_LIMIT));
        runtime.halted().thenAccept(node::onHalt);
        return node;
    }

    private static boolean anotherLeads(ConsensusStatus status) {
        return status.leader().isPresent() && status.role() != ConsensusStatus.Role.LEADER;
    }

    /** How long it has worked for calls of clients since the start. */
    public long busyNanoseconds() {
        return runtime.busyNanoseconds();
    }

    /** Whether it has begun to stop. */
    public boolean isClosed() {
        return closed;
    }

    /** What transports call; refuses everything when the node has stopped. */
    public Services services() {
        return services;
    }

    /** Starts the member's part in its cluster, and sees to it that everything ends in order. */
    static void startConsensus(Injector injector) {
        Engine engine = injector.getInstance(Engine.class);
        StorageBackend storage = injector.getInstance(StorageBackend.class);
        ThreadedNodeRuntime runtime = injector.getInstance(ThreadedNodeRuntime.class);
        ChosenParts parts = injector.getInstance(Configuration.class).parts();
        OpenResources resources = injector.getInstance(OpenResources.class);
        resources.opened(
                "storage " + parts.storage().name(), STORAGE_CLOSE_LIMIT, () -> closeOnItsLane(engine, storage));
        resources.opened("lanes", runtime::settle);
        Consensus consensus =
                resources.opened("consensus " + parts.consensus().name(), injector.getInstance(Consensus.class));
        resources.opened("engine", engine::close);
        resources.opened("leadership", () -> handOver(injector, engine, runtime));
        parts.consensus().run(() -> engine.start(consensus));
    }

    private static void handOver(Injector injector, Engine engine, ThreadedNodeRuntime runtime) throws Exception {
        if (runtime.halted().toCompletableFuture().isDone()) {
            return; // Lanes that have ended hand nothing over.
        }
        CompletableFuture<Membership> membership = new CompletableFuture<>();
        boolean offered = engine.machine()
                .lane()
                .offer(() -> membership.complete(engine.machine().applied().membership()));
        if (offered) {
            new Handover(
                            injector.getInstance(NodeIdentity.class).memberId(),
                            injector.getInstance(Consensus.class),
                            injector.getInstance(PeerTransport.class),
                            membership.get(HANDOVER_LIMIT.toSeconds(), TimeUnit.SECONDS),
                            HANDOVER_LIMIT)
                    .run();
        }
    }

    private static void startPeers(PeerTransport peers, Configuration configuration) {
        try {
            configuration.parts().peerTransport().ifPresentOrElse(part -> part.run(peers::start), peers::start);
        } catch (ComponentException failure) {
            throw new ComponentException(
                    "cannot listen for peers on --" + MemberSettings.LISTEN_PEER_URLS.name() + "="
                            + configuration.get(MemberSettings.LISTEN_PEER_URLS) + ": " + failure.getMessage(),
                    failure);
        }
    }

    /** The writer of the storage is the apply lane; when the node was halted that lane is gone, and this thread may. */
    private static void closeOnItsLane(Engine engine, StorageBackend storage) throws Exception {
        CompletableFuture<Void> done = new CompletableFuture<>();
        boolean offered = engine.machine().lane().offer(() -> {
            try {
                flushAndClose(storage);
                done.complete(null);
            } catch (RuntimeException failure) {
                done.completeExceptionally(failure);
            }
        });
        if (offered) {
            done.get();
        } else {
            storage.close();
        }
    }

    /** What is durable now need not be applied again at the next start. */
    private static void flushAndClose(StorageBackend storage) {
        try (storage) {
            storage.flush().toCompletableFuture().join();
        }
    }

    private static void awaitReady(Engine engine, ThreadedNodeRuntime runtime, Configuration configuration) {
        CompletableFuture<Void> ready = new CompletableFuture<>();
        engine.ready().whenComplete((ignored, failure) -> {
            if (failure == null) {
                ready.complete(null);
            } else {
                ready.completeExceptionally(failure);
            }
        });
        runtime.halted().thenAccept(halt -> {
            if (!Removal.isReasonOf(halt)) {
                ready.completeExceptionally(
                        new IllegalStateException(halt.reason(), halt.cause().orElse(null)));
            } else if (ready.completeExceptionally(new RemovedMemberException())) {
                Removal.log();
            }
        });
        try {
            ready.get();
        } catch (ExecutionException failure) {
            throw Contexts.asComponentException("the member cannot start", failure.getCause(), configuration);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while starting", interrupted);
        }
    }

    private void onHalt(ThreadedNodeRuntime.Halt halt) {
        if (!closed) { // What fails while everything is being closed breaks no promise.
            logReason(halt);
            close();
        }
        // Only now, as the process ends when this is known
        halted.complete(halt);
    }

    private void logReason(ThreadedNodeRuntime.Halt halt) {
        if (Removal.isReasonOf(halt)) {
            Removal.log();
        } else if (halt.cause().orElse(null) instanceof CancellationException) {
            LOG.info("stopping this member: {}", halt.reason()); // as its program wanted
        } else {
            LOG.atError()
                    .setCause(halt.cause()
                            .filter(cause -> !(cause instanceof NewerDataException)) // Where it was met tells nothing.
                            .orElse(null))
                    .addKeyValue(
                            "reason",
                            halt.cause()
                                    .flatMap(cause -> Contexts.sentence(cause, parts))
                                    .orElse(halt.reason()))
                    .log("stopping this member after a fatal error");
        }
    }

    /** Completes when the node stopped by itself, has logged why, and is closed. */
    public CompletionStage<ThreadedNodeRuntime.Halt> halted() {
        return halted;
    }

    /** Whether it stopped because its cluster has removed it. */
    public boolean removed() {
        CompletableFuture<ThreadedNodeRuntime.Halt> halt = runtime.halted().toCompletableFuture();
        return halt.isDone() && Removal.isReasonOf(halt.join());
    }

    /** Where clients connect, as URLs; ports given as 0 are resolved. Also after the end. */
    public List<String> clientUrls() {
        return clientAddresses().stream().map(ServedAddress::url).toList();
    }

    /** The same with what is spoken there. */
    public List<ServedAddress> clientAddresses() {
        return clients.addresses();
    }

    /** Who this member is. */
    public NodeIdentity identity() {
        return identity;
    }

    /** Refuses new calls, drains those under way, and stops everything in reverse order. May be repeated; blocks. */
    @Override
    public synchronized void close() {
        if (!closed) {
            closed = true;
            resources.close();
        }
    }
}
