package io.kvorum.client;

import io.kvorum.client.error.EtcdException;
import io.kvorum.client.http2.Deadline;
import io.kvorum.client.http2.Dial;
import io.kvorum.client.http2.Endpoint;
import io.kvorum.client.http2.Failures;
import io.kvorum.client.http2.Http2Connection;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/** One member and the connection to it, which is established on demand. Thread-safe. */
final class Member {
    private static final long FIRST_PAUSE = TimeUnit.MILLISECONDS.toNanos(100);
    private static final long LONGEST_PAUSE = TimeUnit.SECONDS.toNanos(5);

    /** The least time after a failed connection attempt, however many calls want one. */
    private static final long RECONNECT_PAUSE = TimeUnit.MILLISECONDS.toNanos(20);

    /** Enough that a quick restart of the member causes no warning. */
    private static final int FAILURES_BEFORE_WARNING = 8;

    /** Per outage. */
    private static final int WARNINGS_MAX = 10;

    private final Endpoint endpoint;
    private final Settings settings;
    private final ClientTls tls;
    private volatile @Nullable Http2Connection connection;

    /** The connections that have not ended yet. One that accepts no new calls may still have calls in progress. */
    private final List<Http2Connection> connections = new CopyOnWriteArrayList<>();

    /** The connector threads that may still be alive. */
    private final List<Thread> connectors = new CopyOnWriteArrayList<>();

    private volatile Duration pingInterval;

    // Guarded by this
    private @Nullable Connector connector;
    private @Nullable String closeReason;
    private int connectFailures;
    private String lastFailure = "";
    private final Set<String> warned = new HashSet<>();

    /** The {@link System#nanoTime} until which other members are preferred. Valid only while {@link #pause} is not 0. */
    private volatile long backoffUntil;

    private volatile long pause;

    Member(Endpoint endpoint, Settings settings, ClientTls tls) {
        this.endpoint = endpoint;
        this.settings = settings;
        this.tls = tls;
        this.pingInterval = settings.pingInterval();
    }

    Endpoint endpoint() {
        return endpoint;
    }

    /** False while the member is in backoff after a failure. */
    boolean ready() {
        return pause == 0 || System.nanoTime() - backoffUntil >= 0;
    }

    /** Starts or extends the backoff after a failure that may be specific to this member. */
    void failed() {
        pause = Math.min(LONGEST_PAUSE, Math.max(FIRST_PAUSE, 2 * pause));
        backoffUntil = System.nanoTime() + pause;
    }

    void served() {
        pause = 0;
    }

    /** @throws EtcdException if the member is unreachable; no request has been sent in that case */
    Http2Connection connected(Deadline deadline) {
        Http2Connection present = connection;
        if (present != null && present.usable()) {
            return present;
        }
        Connector attempt;
        synchronized (this) {
            if (closeReason != null) {
                throw EtcdException.unreached(closeReason, null);
            }
            present = connection;
            if (present != null && present.usable()) {
                return present; // another thread has connected meanwhile
            }
            attempt = connector;
            if (attempt == null) {
                attempt = new Connector(connectFailures == 0 ? 0 : RECONNECT_PAUSE);
                attempt.start();
                connector = attempt;
                connectors.removeIf(earlier -> !earlier.isAlive());
                connectors.add(attempt);
            }
        }
        try {
            // The attempt has the same timeout, and knows the better reason. Only resolving the name can take longer.
            return attempt.result.get(
                    deadline.orIn(settings.connectTimeout().multipliedBy(2)).left(), TimeUnit.NANOSECONDS);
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
            Dial dial = new Dial(endpoint, tls);
            try {
                TimeUnit.NANOSECONDS.sleep(delay);
                Http2Connection made = dial.connect(endpoint.addresses(), Deadline.in(connectTimeout()));
                adopt(made);
                result.complete(made);
            } catch (Throwable failure) {
                connectFailed(failure);
                result.completeExceptionally(failure);
            }
            Thread.interrupted(); // meant for the attempt, which has ended
            dial.join();
        }
    }

    /** Even without a configured timeout, one silent server must not block all later attempts. */
    private Duration connectTimeout() {
        return settings.connectTimeout().isZero() ? Duration.ofMinutes(2) : settings.connectTimeout();
    }

    private synchronized void adopt(Http2Connection made) {
        Http2Connection previous = connection;
        if (previous != null && previous.pingedTooOften()) {
            pingInterval = pingInterval.multipliedBy(2);
        }
        connections.removeIf(Http2Connection::ended);
        connections.add(made);
        connection = made;
        connector = null;
        connectFailures = 0;
        warned.clear();
        if (closeReason != null) {
            made.close(closeReason);
            made.join();
        }
    }

    private synchronized void connectFailed(Throwable failure) {
        connector = null;
        connectFailures++;
        lastFailure = Failures.reason(failure);
    }

    /** Warns once for each reason why reconnecting keeps failing. For streams, which retry without telling their callers. */
    void warnIfUnreachable() {
        String reason;
        synchronized (this) {
            if (connection == null
                    || closeReason != null
                    || connectFailures < FAILURES_BEFORE_WARNING
                    || warned.size() == WARNINGS_MAX
                    || !warned.add(lastFailure)) {
                return;
            }
            reason = lastFailure;
        }
        settings.warnings().accept("cannot reconnect to " + endpoint.name() + ": " + reason + "; still trying");
    }

    void tend() {
        for (Http2Connection present : connections) {
            present.tend(pingInterval, settings.pingTimeout());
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
        for (Http2Connection present : connections) {
            present.close(reason);
            present.join();
        }
    }

    /** Waits for the connector threads after {@link #close}: at most a second for each, as a name lookup cannot be interrupted. */
    void join() throws InterruptedException {
        for (Thread thread : connectors) {
            thread.join(1_000);
        }
    }
}
