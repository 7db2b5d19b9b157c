package io.kvorum.transport.grpc.peer.message;

import io.grpc.ManagedChannel;
import io.kvorum.spi.MemberId;
import io.kvorum.spi.peer.PeerChannel.Urgency;
import io.kvorum.spi.peer.PeerState;
import io.kvorum.transport.grpc.peer.connection.PeerAddress;
import io.kvorum.transport.grpc.peer.connection.PeerEnvironment;
import io.kvorum.transport.grpc.peer.connection.PeerSettings;
import io.kvorum.transport.grpc.peer.handshake.GuardedCall;
import io.netty.channel.EventLoop;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Another member, as this one sends to it. Any thread. */
public final class RemotePeer {
    private static final Logger LOG = LoggerFactory.getLogger(RemotePeer.class);
    private static final int URGENT_MESSAGES_MAX = 4_096;
    private static final long URGENT_BYTES_MAX = 4 * 1024 * 1024;
    private static final int BULK_MESSAGES_MAX = 65_536;

    private final MemberId id;
    private final PeerEnvironment environment;
    private final Predicate<MemberId> goneReporter;
    private final LinkMetrics metrics;
    private final Route urgent;
    private final Route bulk;

    /** The member's message streams over which it accepts reverse calls. */
    private final Map<Urgency, GuardedCall> carriers = new ConcurrentHashMap<>();

    private final AtomicInteger turn = new AtomicInteger();
    private final AtomicInteger callsUnderWay = new AtomicInteger();
    private volatile List<PeerAddress> addresses;
    private volatile List<PeerAddress> hints = List.of();
    private volatile boolean listed;
    private volatile boolean everConnected;

    /** Confined to the event loop of the urgent links. */
    private final ReverseWarning reverseWarning = new ReverseWarning();

    RemotePeer(
            MemberId id, List<PeerAddress> addresses, PeerEnvironment environment, Predicate<MemberId> goneReporter) {
        this.environment = environment;
        this.goneReporter = goneReporter;
        this.id = id;
        this.addresses = addresses;
        this.metrics = new LinkMetrics(
                environment.runtime().metrics(),
                environment.handshakes().self().memberId().map(Object::toString).orElse("0"),
                id);
        this.urgent = route(Urgency.URGENT, URGENT_MESSAGES_MAX, URGENT_BYTES_MAX);
        this.bulk =
                route(Urgency.BULK, BULK_MESSAGES_MAX, environment.settings().queueBytesMax());
        metrics.gauges(() -> state().connected() ? 1 : 0, () -> (double) urgent.queuedBytes() + bulk.queuedBytes());
    }

    private Route route(Urgency urgency, int messagesMax, long bytesMax) {
        Route.Dialer direct = loop -> {
            PeerAddress address = nextAddress();
            return Optional.of(new Route.Connection(
                    environment.connections().open(address, loop),
                    environment.reverseRules().mayAcceptFrom(address)));
        };
        Route.Dialer reverse = loop -> openReverse(urgency, loop).map(channel -> new Route.Connection(channel, false));
        return new Route(
                new PeerLink(environment, this, urgency, false, direct, new SendQueue(messagesMax, bytesMax), metrics),
                new PeerLink(environment, this, urgency, true, reverse, new SendQueue(messagesMax, bytesMax), metrics));
    }

    private Optional<ManagedChannel> openReverse(Urgency urgency, EventLoop loop) {
        return Optional.ofNullable(carriers.get(urgency))
                .filter(carrier ->
                        carrier.isOpen() && environment.reverseRules().maySendTo(addresses))
                .map(carrier -> environment.reverseCalls().open(id, carrier, loop));
    }

    void start() {
        urgent.direct().start();
        bulk.direct().start();
    }

    /** The member has opened a message stream, and accepts reverse calls over its connection. */
    void offerReverse(Urgency urgency, GuardedCall carrier) {
        carriers.put(urgency, carrier);
        route(urgency).reverse().restart();
    }

    private Route route(Urgency urgency) {
        return urgency == Urgency.URGENT ? urgent : bulk;
    }

    /** Opens a connection for one long stream on {@link #loop}, in the direction that works. */
    public ManagedChannel openConnection() {
        return (bulk.isReversed() ? openReverse(Urgency.BULK, loop()) : Optional.<ManagedChannel>empty())
                .orElseGet(() -> environment.connections().open(nextAddress(), loop()));
    }

    public MemberId id() {
        return id;
    }

    /** The address to try next: those of the membership, and those that the member itself named, in turn. */
    private PeerAddress nextAddress() {
        List<PeerAddress> all = new ArrayList<>(addresses);
        hints.stream().filter(hint -> !all.contains(hint)).forEach(all::add);
        return all.get(Math.floorMod(turn.getAndIncrement(), all.size()));
    }

    /** Whether a connection leads to where the membership says that this member is. */
    public boolean isListedAt(ManagedChannel connection) {
        return listed
                && addresses.stream()
                        .anyMatch(address -> connection.authority().equals(address.host() + ":" + address.port()));
    }

    /** The membership names it, at these addresses. */
    void list(List<PeerAddress> newAddresses) {
        listed = true;
        setAddresses(newAddresses);
    }

    private void setAddresses(List<PeerAddress> newAddresses) {
        if (!newAddresses.equals(addresses)) {
            addresses = newAddresses;
            reconnect("its peer URLs have changed");
        }
    }

    /** Where the member itself says it is: my membership may be older. */
    void hint(List<PeerAddress> newHints) {
        hints = newHints;
    }

    private void reconnect(String why) {
        for (Route route : List.of(urgent, bulk)) {
            route.direct().reconnect(why);
            // The new addresses may require a more secure connection.
            route.reverse().restart();
        }
    }

    /** The urgent connection lost all signs of life; what comes first over a new one is not to wait for the old one. */
    void silent(boolean reverse) {
        (reverse ? bulk.reverse() : bulk.direct()).reconnect("the peer stopped responding on the other connection");
    }

    /** On the event loop of the urgent links. */
    boolean respondsInReverse() {
        return urgent.reverse().responds();
    }

    /** Warns if the reverse link stays in use. Called at each ping, on the event loop of the urgent links. */
    void logRoute() {
        if (reverseWarning.isDueAfterPing(urgent.isReversed())) {
            LOG.warn(
                    "cannot connect to member {}, so the connections that it has opened are used in both directions;"
                            + " check its peer URLs {}, DNS and the firewall",
                    id,
                    addresses.stream().map(PeerAddress::url).toList());
        }
    }

    void connected() {
        everConnected = true;
    }

    /** An attempt to connect has failed. Returns whether the member was reported as gone. */
    boolean reportIfGone() {
        return everConnected && goneReporter.test(id);
    }

    void send(Urgency urgency, OutboundMessage message) {
        route(urgency).current().send(message);
    }

    /** A message is dropped that no member would take. */
    void tooLong(Urgency urgency, int bytesMax) {
        route(urgency).direct().lost(1);
        LOG.warn(
                "dropped a message to member {} because it exceeds {} bytes; raise the peer transport's {} on all members",
                id,
                bytesMax,
                PeerSettings.MESSAGE_BYTES_MAX.name());
    }

    /** The connection for calls; null while there is none and none is being made. */
    public ManagedChannel connectionForCalls() {
        return bulk.current().usable();
    }

    /** Calls that wait for answers of this member. */
    public AtomicInteger callsUnderWay() {
        return callsUnderWay;
    }

    /** The loop for a stream of its own. */
    public EventLoop loop() {
        return bulk.direct().loop();
    }

    PeerState state() {
        long urgentSince = urgent.connectedSince();
        long bulkSince = bulk.connectedSince();
        return urgentSince == 0 || bulkSince == 0
                ? new PeerState(0, 0)
                : new PeerState(
                        Math.max(urgentSince, bulkSince), urgent.current().roundTripNanoseconds());
    }

    /** It is no peer any more. */
    void close() {
        urgent.close();
        bulk.close();
        carriers.clear();
        metrics.gauges(() -> 0, () -> 0);
    }
}
