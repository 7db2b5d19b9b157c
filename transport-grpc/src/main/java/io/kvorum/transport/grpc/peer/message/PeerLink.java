package io.kvorum.transport.grpc.peer.message;

import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.Status;
import io.kvorum.spi.Bytes;
import io.kvorum.spi.peer.PeerChannel.Urgency;
import io.kvorum.spi.runtime.Metrics.Counter;
import io.kvorum.transport.grpc.peer.connection.PeerEnvironment;
import io.kvorum.transport.grpc.peer.handshake.Refusal;
import io.kvorum.transport.grpc.peer.handshake.RefusalReason;
import io.netty.channel.EventLoop;
import io.netty.util.concurrent.Future;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The connection to one member for messages of one urgency, made again whenever it breaks. Sending is for any thread;
 * all else happens on the link's event loop.
 *
 * <p>Messages wait while a connection is being made, and are dropped while there is no hope of one.
 */
final class PeerLink {
    private static final Logger LOG = LoggerFactory.getLogger(PeerLink.class);
    private static final Duration RETRY_FIRST = Duration.ofMillis(50);
    /** Where the backoff starts after a stable connection: a dying process may close its listening socket a moment later. */
    private static final Duration RETRY_PROBE = Duration.ofMillis(5);

    private static final Duration RETRY_MAX = Duration.ofMillis(500);

    /** A refusal rarely passes by itself, but a membership that was too old does. */
    private static final Duration RETRY_REFUSED = Duration.ofSeconds(2);

    /** Long enough for a direct link to connect first, so that a member's restart does not reorder messages. */
    private static final Duration REVERSE_DELAY = RETRY_MAX.multipliedBy(2);

    private static final Duration HANDSHAKE_TIMEOUT = Duration.ofSeconds(5);
    private static final long PING_MILLIS = 1_000;

    /** Counted in pings, not in time: a process that was stopped must not take its own silence for the other's. */
    private static final int UNANSWERED_PINGS_MAX = 5;

    /** Suffices while the reverse link gets its responses, which shows that neither member is paused. */
    private static final int UNANSWERED_PINGS_MAX_ONE_WAY = 2;

    /** What may lie in gRPC's buffer: enough to keep the socket busy. */
    private static final int READY_BYTES = 256 * 1024;

    private final PeerEnvironment environment;
    private final RemotePeer peer;
    private final Urgency urgency;
    private final boolean reverse;
    private final Route.Dialer dialer;
    private final EventLoop loop;
    private final SendQueue queue;
    private final LinkMetrics metrics;
    private final Counter dropped;
    private final AtomicBoolean awake = new AtomicBoolean();
    private Attempt attempt;
    private int failures;
    private Duration retry = RETRY_FIRST;
    private Future<?> retryTimer;
    private boolean closed;
    private volatile ManagedChannel usable;
    private volatile long connectedSince;
    private volatile long roundTripNanoseconds;

    PeerLink(
            PeerEnvironment environment,
            RemotePeer peer,
            Urgency urgency,
            boolean reverse,
            Route.Dialer dialer,
            SendQueue queue,
            LinkMetrics metrics) {
        this.reverse = reverse;
        this.dialer = dialer;
        this.environment = environment;
        this.peer = peer;
        this.urgency = urgency;
        this.loop = environment.loops().forLink(urgency);
        this.queue = queue;
        this.metrics = metrics;
        this.dropped = urgency == Urgency.URGENT ? metrics.droppedUrgent : metrics.droppedBulk;
    }

    /** Begins to connect; messages and calls may come at once. Any thread. */
    void start() {
        queue.open();
        Route.Connection first = dialer.open(loop).orElseThrow();
        usable = first.channel();
        loop.execute(() -> connect(first));
    }

    /** Starts a reverse link, or moves it to the member's newest connection. Any thread. */
    void restart() {
        loop.execute(() -> {
            if (attempt == null) {
                connectAfter(REVERSE_DELAY);
            } else {
                attempt.call.cancel("the member has opened a newer connection", null);
            }
        });
    }

    /** Whether the latest ping, or the one before it, got a response. Event loop only. */
    boolean responds() {
        return roundTripNanoseconds != 0 && attempt.unansweredPings <= 1;
    }

    long queuedBytes() {
        return queue.bytes();
    }

    void send(OutboundMessage message) {
        if (!queue.offer(message)) {
            lost(1);
        } else if (awake.compareAndSet(false, true)) {
            wake();
        }
    }

    private void wake() {
        try {
            loop.execute(this::drain);
        } catch (RejectedExecutionException closedMeanwhile) {
            lost(queue.close());
        }
    }

    /** The connection for calls; null while there is none and none is being made. */
    ManagedChannel usable() {
        return usable;
    }

    /** When the link was made, by the runtime's clock; 0 while it is not there. */
    long connectedSince() {
        return connectedSince;
    }

    long roundTripNanoseconds() {
        return roundTripNanoseconds;
    }

    EventLoop loop() {
        return loop;
    }

    /** Breaks the connection, which is then made again. Any thread. */
    void reconnect(String why) {
        loop.execute(() -> {
            if (attempt != null) {
                attempt.call.cancel(why, null);
            }
        });
    }

    /** Any thread; may be repeated. */
    void close() {
        loop.execute(() -> {
            closed = true;
            if (attempt != null) {
                attempt.call.cancel("this member is closing the connection", null);
            }
        });
    }

    /** Counts dropped messages. */
    void lost(int messages) {
        dropped.add(messages);
        metrics.failures.add(messages);
    }

    private void connectAgain() {
        if (!closed) {
            dialer.open(loop).ifPresent(connection -> {
                queue.open();
                connect(connection);
            });
        }
    }

    private void connectAfter(Duration delay) {
        if (retryTimer != null) {
            retryTimer.cancel(false);
        }
        retryTimer = loop.schedule(this::connectAgain, delay.toNanos(), TimeUnit.NANOSECONDS);
    }

    private void connect(Route.Connection connection) {
        usable = connection.channel();
        attempt = new Attempt(connection);
        attempt.begin();
    }

    private void drain() {
        awake.set(false);
        if (attempt != null) {
            attempt.drain();
        }
    }

    private void broken(Attempt which, Status status, Optional<Refusal> refusal) {
        boolean wasConnected = connectedSince != 0;
        boolean wasStable = wasConnected && environment.nanoseconds() - connectedSince > RETRY_MAX.toNanos();
        attempt = null;
        usable = null;
        connectedSince = 0;
        roundTripNanoseconds = 0;
        environment.connections().end(which.connection);
        lost(queue.close());
        if (wasConnected) {
            failures = 0;
            retry = wasStable ? RETRY_PROBE : RETRY_FIRST;
            disconnected();
        }
        if (closed) {
            return;
        }
        failures++;
        if (refusal.isPresent()) {
            environment
                    .handshakes()
                    .refused(
                            "member " + peer.id() + " at " + which.connection.authority(),
                            refusal.get(),
                            peer.isListedAt(which.connection));
        } else if (!reverse && (wasConnected || failures == 1)) {
            LOG.info("not connected to member {} ({} messages): {}", peer.id(), urgency, Refusal.describe(status));
        }
        if (!reverse && !wasConnected && peer.reportIfGone()) {
            retry = Collections.max(List.of(retry, RETRY_FIRST));
        }
        connectAfter(environment.jittered(passesByItself(refusal) ? retry : RETRY_REFUSED));
        retry = Collections.min(List.of(retry.multipliedBy(2), RETRY_MAX));
    }

    /** The next of the member's URLs may be the right one; all else takes somebody to act. */
    private static boolean passesByItself(Optional<Refusal> refusal) {
        return refusal.isEmpty() || refusal.get().reason() == RefusalReason.WRONG_TARGET;
    }

    /** A member counts as disconnected once, not once per connection. */
    private void disconnected() {
        if (urgency == Urgency.URGENT && !reverse) {
            metrics.disconnected.increment();
        }
    }

    /** One connection from its beginning to its end. */
    private final class Attempt extends ClientCall.Listener<Bytes> {
        private final ManagedChannel connection;
        private final boolean offersReverse;
        private final ClientCall<OutboundBatch, Bytes> call;
        private Optional<Refusal> refused = Optional.empty();
        private boolean accepted;
        private Future<?> timer;
        private int unansweredPings;

        Attempt(Route.Connection opened) {
            this.connection = opened.channel();
            this.offersReverse = opened.offersReverse();
            this.call = connection.newCall(MessageMethod.SEND, CallOptions.DEFAULT.withOnReadyThreshold(READY_BYTES));
        }

        void begin() {
            Metadata headers = environment.handshakes().introduction(Optional.of(peer.id()));
            headers.put(MessageMethod.URGENCY, urgency.name());
            if (reverse) {
                headers.put(MessageMethod.IS_REVERSE, "true");
            } else if (offersReverse) {
                headers.put(MessageMethod.OFFERS_REVERSE, "true");
            }
            timer = loop.schedule(
                    () -> call.cancel("the handshake timed out", null),
                    environment.timeout(HANDSHAKE_TIMEOUT).toNanos(),
                    TimeUnit.NANOSECONDS);
            call.start(this, headers);
            call.request(Integer.MAX_VALUE);
        }

        @Override
        public void onHeaders(Metadata headers) {
            timer.cancel(false);
            refused = environment.handshakes().judgeAnswer(headers, peer.id());
            if (refused.isPresent()) {
                call.cancel("handshake refused", null);
                return;
            }
            accepted = true;
            connectedSince = Math.max(1, environment.nanoseconds());
            peer.connected();
            if (!reverse) {
                // Startup scripts such as Bitnami's wait for these words of etcd.
                LOG.info(
                        "established TCP streaming connection with remote peer {} at {} ({} messages)",
                        peer.id(),
                        connection.authority(),
                        urgency);
            }
            if (urgency == Urgency.URGENT) {
                ping();
                timer = loop.scheduleWithFixedDelay(this::ping, PING_MILLIS, PING_MILLIS, TimeUnit.MILLISECONDS);
            }
            drain();
        }

        private void ping() {
            peer.logRoute();
            if (isSilent()) {
                call.cancel("the peer stopped responding", null);
                peer.silent(reverse);
                return;
            }
            unansweredPings++;
            call.sendMessage(OutboundBatch.of(OutboundMessage.ping(environment.nanoseconds())));
        }

        private boolean isSilent() {
            if (roundTripNanoseconds == 0) {
                // Later responses arrive one interval apart, however long the round trip is.
                return unansweredPings >= environment.timeout(HANDSHAKE_TIMEOUT).toMillis() / PING_MILLIS;
            }
            return unansweredPings
                    >= (!reverse && peer.respondsInReverse() ? UNANSWERED_PINGS_MAX_ONE_WAY : UNANSWERED_PINGS_MAX);
        }

        @Override
        public void onMessage(Bytes response) {
            if (response.length() > Long.BYTES && offersReverse) {
                environment.reverseServer().serve(connection, peer.id(), response);
            } else if (response.length() == Long.BYTES) {
                unansweredPings = 0;
                roundTripNanoseconds = Math.max(
                        1, environment.nanoseconds() - response.toByteBuffer().getLong());
                metrics.roundTrip.observe(roundTripNanoseconds / 1e9);
            }
        }

        @Override
        public void onReady() {
            drain();
        }

        void drain() {
            while (accepted && call.isReady()) {
                OutboundBatch batch = queue.poll();
                if (batch == null) {
                    return;
                }
                call.sendMessage(batch);
                metrics.bytes.add(batch.encodedBytes());
            }
        }

        @Override
        public void onClose(Status status, Metadata trailers) {
            accepted = false;
            timer.cancel(false);
            broken(this, status, refused.or(() -> Refusal.readFrom(status, trailers)));
        }
    }
}
