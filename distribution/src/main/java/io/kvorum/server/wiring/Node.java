package io.kvorum.server.wiring;

import com.google.inject.Guice;
import com.google.inject.Injector;
import com.google.inject.Stage;
import io.kvorum.api.rpc.Services;
import io.kvorum.server.bootstrap.NameService;
import io.kvorum.server.bootstrap.Rejoin;
import io.kvorum.server.bootstrap.SystemNameService;
import io.kvorum.server.clients.ClientPort;
import io.kvorum.server.clients.ServedAddress;
import io.kvorum.server.config.Configuration;
import io.kvorum.server.config.Configuration.ChosenParts;
import io.kvorum.server.directory.DataDirectory;
import io.kvorum.server.directory.NodeIdentity;
import io.kvorum.server.member.Contexts;
import io.kvorum.server.peers.Removal;
import io.kvorum.server.peers.RemovedMemberException;
import io.kvorum.server.runtime.OpenResources;
import io.kvorum.server.runtime.SystemClock;
import io.kvorum.server.runtime.ThreadedNodeRuntime;
import io.kvorum.spi.ComponentException;
import io.kvorum.spi.DataLossException;
import io.kvorum.spi.NewerDataException;
import io.kvorum.spi.runtime.Clock;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A running member. {@link #start} returns when it serves (C80), {@link #close} when everything is on disk and given back.
 *
 * <p>A node that halts by itself closes itself too; {@link #halted()} tells.
 */
public final class Node implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Node.class);

    private final OpenResources resources;
    private final ThreadedNodeRuntime runtime;
    private final ClientPort clients;
    private final NodeIdentity identity;
    private final Services services;
    private final ChosenParts parts;
    private final DataDirectory directory;
    private final Launch launch;
    private final CompletableFuture<ThreadedNodeRuntime.Halt> halted = new CompletableFuture<>();
    private volatile boolean closed;

    /** What all starts of one member in this process share. */
    private record Launch(Configuration configuration, NameService names, Clock clock, Rejoin rejoin) {}

    private Node(Injector injector, Launch launch) {
        this.launch = launch;
        this.directory = injector.getInstance(DataDirectory.class);
        this.resources = injector.getInstance(OpenResources.class);
        this.runtime = injector.getInstance(ThreadedNodeRuntime.class);
        this.clients = injector.getInstance(ClientPort.class);
        this.identity = injector.getInstance(NodeIdentity.class);
        this.services = injector.getInstance(Services.class);
        this.parts = injector.getInstance(Configuration.class).parts();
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
        return start(
                new Launch(configuration, new SystemNameService(), clock, new Rejoin(configuration)),
                othersServe -> {});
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
        return start(new Launch(configuration, names, SystemClock.INSTANCE, new Rejoin(configuration)), warmUp);
    }

    private static Node start(Launch launch, Consumer<BooleanSupplier> warmUp) {
        while (true) {
            try {
                return attempt(launch, warmUp);
            } catch (ComponentException failure) {
                if (!launch.rejoin().retriesAfter(failure, failure instanceof RemovedMemberException)) {
                    throw failure;
                }
            }
        }
    }

    private static Node attempt(Launch launch, Consumer<BooleanSupplier> warmUp) {
        Configuration configuration = launch.configuration();
        ServingModule serving = new ServingModule(launch.names(), launch.clock(), launch.rejoin());
        OpenResources resources = new OpenResources();
        try {
            Injector injector = Guice.createInjector(
                    Stage.DEVELOPMENT,
                    MemberModule.byReflection(new MemberModule(
                            configuration, resources, launch.rejoin().expectsDamage())),
                    MemberModule.byReflection(serving));
            new Startup(injector, warmUp).run();
            Node node = new Node(injector, launch);
            node.runtime.halted().thenAccept(node::onHalt);
            return node;
        } catch (RuntimeException | Error failure) {
            resources.close();
            throw Contexts.asComponentException("the member cannot start", failure, configuration);
        }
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

    private void onHalt(ThreadedNodeRuntime.Halt halt) {
        if (!closed) { // What fails while everything is being closed breaks no promise.
            logReason(halt);
            halt.cause().ifPresent(cause -> launch.rejoin().markIfLost(cause, directory));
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
                            .filter(cause -> !(cause instanceof DataLossException))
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

    /**
     * With {@code --auto-rejoin}, the start that replaces this member; empty if it stopped for another reason. Call it once, after {@link #halted()}
     * has completed. The supplier blocks and fails like {@link #start}.
     */
    public Optional<Supplier<Node>> replacement() {
        ThreadedNodeRuntime.Halt halt = halted.join();
        RuntimeException failure = removed()
                ? new RemovedMemberException()
                : new ComponentException(
                        halt.cause()
                                .flatMap(cause -> Contexts.sentence(cause, parts))
                                .orElse(halt.reason()),
                        halt.cause().orElse(null));
        // A local variable, so that the supplier does not keep this node's state in memory.
        Launch next = launch;
        return next.rejoin().retriesAfter(failure, removed())
                ? Optional.of(() -> start(next, othersServe -> {}))
                : Optional.empty();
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
