package io.kvorum.client;

import io.kvorum.client.error.EtcdException;
import io.kvorum.client.http2.Deadline;
import io.kvorum.client.http2.Dial;
import io.kvorum.client.http2.Endpoint;
import io.kvorum.client.http2.Failures;
import io.kvorum.client.http2.Http2Connection;
import io.kvorum.client.http2.Http2Stream;
import io.kvorum.client.http2.HttpProxy;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/** Connections to one member. Another one is opened in the background when all have as many streams as the server allows. Thread-safe. */
final class ConnectionPool {
    /** The least time after a failed connection attempt, however many calls want one. */
    private static final long RECONNECT_PAUSE = TimeUnit.MILLISECONDS.toNanos(20);

    /** A younger connection is not replaced, so that an election does not cause a flood of handshakes. */
    private static final Duration REPLACEMENT_AGE = Duration.ofSeconds(1);

    private final Member member;
    private final Endpoint endpoint;
    private final Settings settings;
    private final ClientTls tls;

    /** The connections that have not ended yet. One that accepts no new calls may still have calls in progress. */
    private final List<Http2Connection> connections = new CopyOnWriteArrayList<>();

    /** The connector threads that may still be alive. */
    private final List<Thread> connectors = new CopyOnWriteArrayList<>();

    private volatile Duration pingInterval;

    // Guarded by this
    private @Nullable Connector connector;
    private @Nullable String closeReason;
    private @Nullable Throwable lastFailure;
    private long lastFailureAt;

    ConnectionPool(Member member, Settings settings, ClientTls tls) {
        this.member = member;
        this.endpoint = member.endpoint();
        this.settings = settings;
        this.tls = tls;
        this.pingInterval = settings.pingInterval();
    }

    boolean isConnected() {
        for (Http2Connection connection : connections) {
            if (connection.usable()) {
                return true;
            }
        }
        return false;
    }

    synchronized boolean hasFailedSince(long since) {
        return lastFailure != null && lastFailureAt - since >= 0;
    }

    /** Starts a connection attempt, unless one is running or a connection has room for a call. */
    void connectSoon() {
        var unused = attempt();
    }

    /** Null if no attempt is needed, or the pool is closed. */
    private synchronized @Nullable Connector attempt() {
        for (Http2Connection connection : connections) {
            if (connection.hasRoom()) {
                return null;
            }
        }
        if (connector == null && closeReason == null) {
            connector = new Connector(lastFailure == null ? 0 : RECONNECT_PAUSE);
            connector.start();
            for (Thread earlier : List.copyOf(connectors)) {
                if (!earlier.isAlive()) {
                    connectors.remove(earlier);
                }
            }
            connectors.add(connector);
        }
        return connector;
    }

    /** @throws EtcdException if the member is unreachable; no request has been sent in that case */
    Http2Stream open(
            String method,
            Map<String, String> metadata,
            Deadline callDeadline,
            Deadline connectDeadline,
            long since,
            boolean guarded) {
        Http2Connection fresh = null;
        while (true) {
            for (Http2Connection connection : connections) {
                if (!connection.hasRoom()) {
                    continue;
                }
                if (guarded) {
                    member.members.guard.check(member, connection.clusterId, member.members.inUse());
                }
                Http2Stream stream = connection.tryOpen(method, metadata, callDeadline);
                if (stream != null) {
                    return stream;
                }
            }
            if (fresh != null && !fresh.usable()) {
                throw EtcdException.unreached(endpoint.name() + " is closing the connection", null);
            }
            fresh = awaitConnection(connectDeadline, since);
        }
    }

    /**
     * Returns a new connection, or null if one already has room.
     *
     * @throws EtcdException if the member is unreachable
     */
    @Nullable
    Http2Connection awaitConnection(Deadline deadline, long since) {
        Connector attempt;
        synchronized (this) {
            if (closeReason != null) {
                throw EtcdException.unreached(closeReason, null);
            }
            if (hasFailedSince(since)) {
                throw unreached(Objects.requireNonNull(lastFailure));
            }
            attempt = attempt();
        }
        try {
            // The attempt has the same timeout, and knows the better reason. Only resolving the name can take longer.
            return attempt == null
                    ? null
                    : attempt.result.get(
                            deadline.orIn(settings.connectTimeout().multipliedBy(2))
                                    .left(),
                            TimeUnit.NANOSECONDS);
        } catch (ExecutionException failed) {
            throw unreached(Objects.requireNonNull(failed.getCause()));
        } catch (TimeoutException late) {
            throw unreached(new SocketTimeoutException());
        } catch (InterruptedException interrupted) {
            throw Deadline.interrupted(interrupted);
        }
    }

    private synchronized EtcdException unreached(Throwable cause) {
        return EtcdException.unreached(
                closeReason == null ? endpoint.name() + ": " + Failures.reason(cause) : closeReason, cause);
    }

    /** Connects for all waiting calls, so that no caller's deadline or interrupt ends the attempt of another. */
    private final class Connector extends Thread {
        private final CompletableFuture<Http2Connection> result = new CompletableFuture<>();
        private final long delay;

        Connector(long delay) {
            super("etcd-client connect " + endpoint.name());
            this.delay = delay;
            setDaemon(true);
        }

        @Override
        public void run() {
            Dial dial = null;
            Http2Connection made = null;
            try {
                TimeUnit.NANOSECONDS.sleep(delay);
                HttpProxy proxy =
                        HttpProxy.select(endpoint, settings.proxyVariables()).orElse(null);
                Endpoint firstHop = proxy == null ? endpoint : proxy.address();
                dial = new Dial(endpoint, tls, proxy);
                try {
                    made = dial.connect(firstHop.addresses(), Deadline.in(settings.attemptTimeout()));
                } catch (IOException failure) {
                    throw proxy == null ? failure : proxy.explain(failure);
                }
                if (member.members.several) {
                    member.members.guard.identify(member, made, Deadline.in(settings.attemptTimeout()));
                }
                adopt(made);
                member.connected(made);
                result.complete(made);
            } catch (Throwable failure) {
                connectFailed(failure);
                member.connectFailed(failure);
                result.completeExceptionally(failure);
                if (made != null) {
                    Thread.interrupted();
                    made.close();
                    made.join();
                }
            }
            Thread.interrupted(); // meant for the attempt, which has ended
            if (dial != null) {
                dial.join();
            }
        }
    }

    private synchronized void adopt(Http2Connection made) {
        for (Http2Connection earlier : List.copyOf(connections)) {
            if (earlier.takeTooManyPings()) {
                pingInterval = pingInterval.multipliedBy(2);
            }
            if (earlier.ended()) {
                connections.remove(earlier);
            }
        }
        connections.add(made);
        connector = null;
        lastFailure = null;
        if (closeReason != null) {
            made.close(closeReason);
            made.join();
        }
    }

    private synchronized void connectFailed(Throwable failure) {
        connector = null;
        lastFailure = failure;
        lastFailureAt = System.nanoTime();
    }

    /** Makes later calls use a new connection, which a load balancer may route to another member. Calls in progress continue. */
    void replaceConnections() {
        for (Http2Connection connection : connections) {
            connection.retireIfOlderThan(REPLACEMENT_AGE);
        }
    }

    void tend() {
        for (Http2Connection connection : connections) {
            connection.tend(pingInterval, settings.pingTimeout());
            connection.closeIfIdle(pingInterval);
            if (connection.clusterIdPending) {
                connection.retireIfOlderThan(REPLACEMENT_AGE);
            }
        }
    }

    /** Fails all calls, and waits for the reader threads to exit. */
    void close(String reason) {
        synchronized (this) {
            closeReason = reason;
            if (connector != null) {
                connector.interrupt();
                connector.result.completeExceptionally(new IOException(reason));
            }
        }
        for (Http2Connection connection : connections) {
            connection.close(reason);
            connection.join();
        }
    }

    /** Waits for the connector threads after {@link #close}: at most a second for each, as a name lookup cannot be interrupted. */
    void join() throws InterruptedException {
        for (Thread thread : connectors) {
            thread.join(1_000);
        }
    }
}
