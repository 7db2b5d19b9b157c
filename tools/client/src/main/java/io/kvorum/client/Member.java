package io.kvorum.client;

import io.kvorum.client.error.EtcdException;
import io.kvorum.client.http2.Deadline;
import io.kvorum.client.http2.Endpoint;
import io.kvorum.client.http2.Failures;
import io.kvorum.client.http2.Http2Stream;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** One endpoint, its connections, and whether it can serve. After a failure, a probe in the background decides that. Thread-safe. */
final class Member {
    private static final long FIRST_PAUSE = TimeUnit.MILLISECONDS.toNanos(100);
    private static final long LONGEST_PAUSE = TimeUnit.SECONDS.toNanos(5);

    /** Enough that a quick restart of the member causes no warning. */
    private static final int FAILURES_BEFORE_WARNING = 8;

    /** Per outage. */
    private static final int WARNINGS_MAX = 10;

    /** Best first. */
    enum State {
        READY,
        /** It has no connection yet, and nothing speaks against it. */
        UNCONNECTED,
        /** It responds, but is a learner, has no leader, or refuses calls. */
        UNFIT,
        DOWN
    }

    /** Renewals have connections of their own, so that they never wait behind the application's calls. */
    enum Traffic {
        CALLS,
        RENEWALS
    }

    private final Members members;
    private final Endpoint endpoint;
    private final Settings settings;
    private final ConnectionPool calls;
    private final ConnectionPool renewals;

    /** Null unless the last call, connection attempt or probe has failed. */
    private volatile @Nullable State trouble;

    private volatile boolean probing;
    private volatile long probedAt;

    // Guarded by this
    private long failedAt;
    private long pause;
    private boolean wasConnected;
    private int connectFailures;
    private String lastConnectFailure = "";
    private final Set<String> warned = new HashSet<>();

    Member(Members members, Endpoint endpoint, Settings settings, ClientTls tls) {
        this.members = members;
        this.endpoint = endpoint;
        this.settings = settings;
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

    State state(Traffic traffic) {
        State known = trouble;
        if (known != null) {
            return known;
        }
        if (probing && System.nanoTime() - probedAt > settings.slowThreshold().toNanos()) {
            return State.DOWN;
        }
        return pool(traffic).isConnected() ? State.READY : State.UNCONNECTED;
    }

    boolean isProbing() {
        return probing;
    }

    void served() {
        if (trouble != null) {
            trouble = null;
        }
    }

    /** Records a failure that may be specific to this member. */
    void failed(EtcdException failure) {
        Remedy remedy = Remedy.of(failure);
        markAs(remedy.showsUnfitMember() ? State.UNFIT : State.DOWN);
        if (remedy == Remedy.ALARM) {
            postponeProbe();
        }
        if (remedy.needsNewConnection()) {
            calls.replaceConnections();
            renewals.replaceConnections();
        }
    }

    /** The pause before the next probe doubles while failures follow each other. */
    private synchronized void markAs(State state) {
        long now = System.nanoTime();
        if (pause == 0 || now - failedAt > 2 * LONGEST_PAUSE) {
            pause = FIRST_PAUSE;
        } else if (now - failedAt >= pause) {
            pause = Math.min(LONGEST_PAUSE, 2 * pause);
        }
        failedAt = now;
        trouble = state;
    }

    private synchronized void postponeProbe() {
        pause = LONGEST_PAUSE;
    }

    void connected() {
        synchronized (this) {
            wasConnected = true;
            connectFailures = 0;
            warned.clear();
        }
        members.signal();
    }

    void connectFailed(Throwable failure) {
        synchronized (this) {
            connectFailures++;
            lastConnectFailure = Failures.reason(failure);
            markAs(State.DOWN);
        }
        members.signal();
    }

    /** Probes a member that has failed, once its pause is over. */
    void probeIfDue() {
        if (trouble != null && isPauseOver()) {
            probe();
        }
    }

    private synchronized boolean isPauseOver() {
        return System.nanoTime() - failedAt >= pause;
    }

    /** Starts a probe, unless one is running or the client is closed. */
    void probe() {
        synchronized (this) {
            if (probing) {
                return;
            }
            probedAt = System.nanoTime();
            probing = true;
        }
        try {
            members.start("etcd-client probe", this::runProbe);
        } catch (EtcdException closed) {
            probing = false; // the caller reports its own outcome, which may be unknown
        }
    }

    /** The health service needs no login, and a learner or a member without a leader rejects it like any other call. */
    private void runProbe() {
        Deadline deadline = Deadline.in(settings.attemptTimeout().multipliedBy(2));
        try (Http2Stream stream =
                calls.open("grpc.health.v1.Health/Check", Map.of("hasleader", "true"), deadline, deadline, probedAt)) {
            stream.send(new byte[0], true, deadline);
            stream.next(deadline, settings.largestAnswer());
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
            probing = false;
            members.signal();
        }
    }

    /** Warns once for each reason why reconnecting keeps failing. For streams, which retry without telling their callers. */
    void warnIfUnreachable() {
        String reason;
        synchronized (this) {
            if (!wasConnected
                    || members.isClosed()
                    || connectFailures < FAILURES_BEFORE_WARNING
                    || warned.size() == WARNINGS_MAX
                    || !warned.add(lastConnectFailure)) {
                return;
            }
            reason = lastConnectFailure;
        }
        settings.warnings().accept("cannot reconnect to " + endpoint.name() + ": " + reason + "; still trying");
    }
}
