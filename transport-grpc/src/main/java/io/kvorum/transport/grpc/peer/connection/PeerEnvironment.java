package io.kvorum.transport.grpc.peer.connection;

import io.kvorum.spi.peer.PeerContext;
import io.kvorum.spi.runtime.NodeRuntime;
import io.kvorum.transport.grpc.peer.handshake.Handshakes;
import io.kvorum.transport.grpc.peer.reverse.ReverseCalls;
import io.kvorum.transport.grpc.peer.reverse.ReverseServer;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.random.RandomGenerator;

/** What the parts of one transport share. Any thread. */
public final class PeerEnvironment implements AutoCloseable {
    private final PeerSettings settings;
    private final NodeRuntime runtime;
    private final Handshakes handshakes;
    private final PeerEventLoops loops = new PeerEventLoops();
    private final PeerSecurity security;
    private final PeerConnections connections;
    private final RandomGenerator jitter;
    private final Duration electionTimeout;
    private final ReverseRules reverseRules;
    private final ReverseCalls reverseCalls = new ReverseCalls();
    private final ReverseServer reverseServer;

    public PeerEnvironment(PeerSettings settings, PeerContext context, PeerSecurity security) {
        this.settings = settings;
        this.runtime = context.runtime();
        this.handshakes = new Handshakes(context);
        this.security = security;
        this.electionTimeout = context.electionTimeout();
        this.reverseRules = ReverseRules.of(context);
        this.reverseServer = new ReverseServer(handshakes);
        this.connections = new PeerConnections(settings, loops, security, new OwnAddress(context), this::timeout);
        this.jitter = runtime.random("peer-reconnect");
    }

    /** A time around {@code delay}, so that members do not try in step. */
    public Duration jittered(Duration delay) {
        synchronized (jitter) {
            return Duration.ofNanos((long) (delay.toNanos() * (0.75 + jitter.nextDouble() / 2)));
        }
    }

    /** The timeout for a few round trips: the usual one, or the election timeout if that is longer. */
    public Duration timeout(Duration usual) {
        return Collections.max(List.of(usual, electionTimeout));
    }

    public ReverseRules reverseRules() {
        return reverseRules;
    }

    public ReverseCalls reverseCalls() {
        return reverseCalls;
    }

    public ReverseServer reverseServer() {
        return reverseServer;
    }

    public PeerSettings settings() {
        return settings;
    }

    public NodeRuntime runtime() {
        return runtime;
    }

    public long nanoseconds() {
        return runtime.clock().nanoseconds();
    }

    public Handshakes handshakes() {
        return handshakes;
    }

    public PeerEventLoops loops() {
        return loops;
    }

    public PeerSecurity security() {
        return security;
    }

    public PeerConnections connections() {
        return connections;
    }

    /** Ends all connections that this member made, and the threads. */
    @Override
    public void close() {
        connections.close();
        security.close();
        loops.close();
    }
}
