package io.kvorum.client;

import io.kvorum.client.EndpointHealth.State;
import io.kvorum.client.error.EtcdException;
import io.kvorum.client.http2.Deadline;
import io.kvorum.client.http2.Endpoint;
import io.kvorum.client.http2.Failures;
import io.kvorum.client.http2.Http2Connection;
import io.kvorum.client.http2.Http2Stream;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** One endpoint, its connections, and the probes that update its {@link EndpointHealth}. Thread-safe. */
final class Member implements Choice.Candidate {
    /** Renewals have connections of their own, so that they never wait behind the application's calls. */
    enum Traffic {
        CALLS,
        RENEWALS
    }

    final Members members;

    private final Endpoint endpoint;
    private final Settings settings;
    private final ConnectionPool calls;
    private final ConnectionPool renewals;
    private final EndpointHealth health;

    Member(Members members, Endpoint endpoint, Settings settings, ClientTls tls) {
        this.members = members;
        this.endpoint = endpoint;
        this.settings = settings;
        this.health = new EndpointHealth(settings.slowThreshold());
        this.calls = new ConnectionPool(this, settings, tls);
        this.renewals = new ConnectionPool(this, settings, tls);
    }

    Endpoint endpoint() {
        return endpoint;
    }

    /** The pool that has a connection for this traffic, or else the one that should get it. */
    ConnectionPool pool(Traffic traffic) {
        return traffic == Traffic.RENEWALS && (renewals.isConnected() || !calls.isConnected()) ? renewals : calls;
    }

    /** A renewal does not wait for its own connection while the member has another. */
    ConnectionPool poolToUse(Traffic traffic) {
        ConnectionPool pool = pool(traffic);
        if (traffic == Traffic.RENEWALS && pool != renewals) {
            renewals.connectSoon();
        }
        return pool;
    }

    List<ConnectionPool> pools() {
        return List.of(calls, renewals);
    }

    @Override
    public State state(Traffic traffic) {
        return health.state(System.nanoTime(), pool(traffic).isConnected());
    }

    @Override
    public boolean isProbing() {
        return health.isProbing();
    }

    @Override
    public void connectSoon(Traffic traffic) {
        pool(traffic).connectSoon();
    }

    @Override
    public boolean hasSettled(Traffic traffic, long since) {
        ConnectionPool pool = pool(traffic);
        return pool.isConnected() || pool.hasFailedSince(since);
    }

    void served() {
        health.served();
    }

    /** Records a failure that may be specific to this member. */
    void failed(EtcdException failure) {
        Remedy remedy = Remedy.of(failure);
        health.failed(System.nanoTime(), remedy);
        if (remedy.needsNewConnection()) {
            replaceConnections();
        }
    }

    void replaceConnections() {
        calls.replaceConnections();
        renewals.replaceConnections();
    }

    void connected(Http2Connection connection) {
        health.connected();
        if (settings.hooks().hasListener()) {
            report(listener -> listener.connected(endpoint.name()));
            connection.onEnd(reason -> report(listener -> listener.disconnected(endpoint.name(), reason)));
        }
        members.changed.run();
    }

    void connectFailed(Throwable failure) {
        health.connectFailed(System.nanoTime(), Failures.reason(failure));
        if (settings.hooks().hasListener() && !members.isClosed()) {
            report(listener -> listener.connectFailed(endpoint.name(), Failures.reason(failure)));
        }
        members.changed.run();
    }

    private void report(Consumer<ClientListener> event) {
        settings.hooks().notifyLater(members.shared.scheduler(), event);
    }

    /** Probes a member that has failed, once its pause is over. */
    void probeIfDue() {
        if (health.isProbeDue(System.nanoTime())) {
            probe();
        }
    }

    /** Starts a probe, unless one is running or the client is closed. */
    @Override
    public void probe() {
        long now = System.nanoTime();
        if (!health.beginProbe(now)) {
            return;
        }
        try {
            members.start("etcd-client probe", () -> runProbe(now));
        } catch (EtcdException closed) {
            health.endProbe(); // the caller reports its own outcome, which may be unknown
        }
    }

    /** The health service needs no login, and a learner or a member without a leader rejects it like any other call. */
    private void runProbe(long probedAt) {
        Deadline deadline = Deadline.in(settings.attemptTimeout().multipliedBy(2));
        Waiter waiter = new Waiter();
        StreamSource source = new StreamSource(calls, waiter, probedAt, deadline);
        byte[] request = Http2Stream.framed(new byte[0]);
        try (Exchange check = new Exchange(
                source, "grpc.health.v1.Health/Check", Map.of("hasleader", "true"), request, false, null)) {
            while (check.pollMessage(settings.largestAnswer()) == null) {
                waiter.due.park();
            }
            served();
        } catch (EtcdException failure) {
            Remedy remedy = Remedy.of(failure);
            if (remedy.isRetry() || remedy == Remedy.ABANDONED) {
                failed(failure);
                calls.replaceConnections();
            } else {
                served(); // a proxy may not forward this service
            }
        } finally {
            waiter.waitFor(null, Deadline.NEVER);
            health.endProbe();
            members.changed.run();
        }
    }

    /** Warns once for each reason why reconnecting keeps failing. For streams, which retry without telling their callers. */
    void warnIfUnreachable() {
        String reason = members.isClosed() ? null : health.takeWarning();
        if (reason != null) {
            settings.warnings().accept("cannot reconnect to " + endpoint.name() + ": " + reason + "; still trying");
        }
    }
}
