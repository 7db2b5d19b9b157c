package io.kvorum.replication.driver;

import io.kvorum.replication.codec.ArrivingMessages;
import io.kvorum.replication.codec.MessageCodec;
import io.kvorum.replication.driver.log.LogFetcher;
import io.kvorum.replication.driver.mail.Mail;
import io.kvorum.replication.driver.status.ReplicationMeters;
import io.kvorum.replication.log.LogFetch;
import io.kvorum.replication.membership.DepartingMembers;
import io.kvorum.replication.message.Envelope;
import io.kvorum.replication.message.ImplausibleMessageException;
import io.kvorum.replication.message.PeerMessage;
import io.kvorum.replication.protocol.Protocol;
import io.kvorum.spi.Bytes;
import io.kvorum.spi.MemberId;
import io.kvorum.spi.consensus.ConsensusStatus;
import io.kvorum.spi.consensus.Membership;
import io.kvorum.spi.consensus.ReplicationStatistics;
import io.kvorum.spi.consensus.SnapshotSink;
import io.kvorum.spi.consensus.SnapshotSource;
import io.kvorum.spi.peer.PeerChannel;
import io.kvorum.spi.peer.PeerReceiver;
import io.kvorum.spi.peer.PeerState;
import io.kvorum.spi.peer.PeerTransport;
import io.kvorum.spi.runtime.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** The other members, as the protocol lane deals with them. All methods run on the protocol lane but those of the receiver. */
final class Peers implements PeerReceiver {
    private final String channelName;
    private final MessageCodec codec;
    private final MemberId self;
    private final PeerTransport transport;
    private final PeerChannel channel;
    private final Clock clock;
    private final LogFetcher fetcher;
    private final ArrivingMessages arriving;
    private final Inbox inbox;
    private final TreeMap<MemberId, Long> contacts = new TreeMap<>();
    private final ReplicationMeters meters = new ReplicationMeters();
    private Membership known = Membership.EMPTY;
    private Membership told;

    /** Takes messages of other members to the protocol lane; false if there is no room. */
    @FunctionalInterface
    interface Inbox {
        boolean offer(Mail mail);
    }

    Peers(
            String channelName,
            MessageCodec codec,
            MemberId self,
            PeerTransport transport,
            Clock clock,
            LogFetcher fetcher,
            ArrivingMessages arriving,
            Inbox inbox) {
        this.channelName = channelName;
        this.codec = codec;
        this.self = self;
        this.transport = transport;
        this.channel = transport.channel(channelName);
        this.clock = clock;
        this.fetcher = fetcher;
        this.arriving = arriving;
        this.inbox = inbox;
    }

    /** Whom to talk to from the start; before the lanes run. */
    void begin(Membership membership) {
        channel.receive(this);
        known = membership;
        membershipChanged(membership, Optional.empty());
    }

    /**
     * Talks to these from now on, if they are others than before.
     *
     * @param leader whom this member follows
     */
    void membershipChanged(Membership membership, Optional<MemberId> leader) {
        Membership wanted =
                leader.flatMap(id -> withDepartingLeader(membership, id)).orElse(membership);
        if (!wanted.equals(told)) {
            told = wanted;
            transport.setPeers(wanted.toReach(self, known));
        }
    }

    /** A leader that is removed leads until it hears that others know of it: as long as it is followed, it is answered. */
    private Optional<Membership> withDepartingLeader(Membership membership, MemberId leader) {
        if (told == null || membership.find(leader).isPresent()) {
            return Optional.empty();
        }
        return told.find(leader).map(departing -> DepartingMembers.with(membership, List.of(departing)));
    }

    void send(List<Envelope> messages) {
        for (Envelope envelope : messages) {
            MessageCodec.Encoded encoded = codec.encode(envelope.message());
            channel.send(envelope.to(), urgency(envelope.message()), encoded.head(), encoded.shared());
            meters.sent(envelope.to(), envelope.message(), clock.nanoseconds());
        }
    }

    private static PeerChannel.Urgency urgency(PeerMessage message) {
        boolean bulk = message instanceof PeerMessage.WithEntries || message instanceof PeerMessage.ForwardedProposals;
        return bulk ? PeerChannel.Urgency.BULK : PeerChannel.Urgency.URGENT;
    }

    @Override
    public void onMessage(MemberId from, Bytes encoded) {
        try {
            inbox.offer(new Mail.Incoming(from, arriving.read(from, encoded), encoded.length()));
        } catch (ImplausibleMessageException refusal) {
            refuse(from, refusal);
        }
    }

    @Override
    public CompletionStage<SnapshotSink> onSnapshot(MemberId from, Bytes head) {
        CompletableFuture<SnapshotSink> answer = new CompletableFuture<>();
        try {
            if (!(arriving.read(from, head) instanceof PeerMessage.SnapshotOffer offer)) {
                throw new ImplausibleMessageException("invalid snapshot header");
            }
            if (!inbox.offer(new Mail.Offer(from, offer, answer))) {
                answer.completeExceptionally(new IllegalStateException("this member is overloaded"));
            }
        } catch (ImplausibleMessageException refusal) {
            refuse(from, refusal);
            answer.completeExceptionally(refusal);
        }
        return answer;
    }

    @Override
    public void onPeerGone(MemberId member) {
        inbox.offer(new Mail.PeerGone(member));
    }

    /** Notes that a message was dropped. Any thread. */
    void refuse(MemberId from, ImplausibleMessageException refusal) {
        arriving.refused(from, refusal);
    }

    /** Brings a snapshot to a follower. */
    CompletionStage<Void> sendSnapshot(MemberId to, PeerMessage.SnapshotOffer offer, SnapshotSource source) {
        return transport.sendSnapshot(to, channelName, codec.encode(offer).head(), source);
    }

    void noteMessage(MemberId from, PeerMessage message) {
        noteContact(from);
        meters.received(from, message, clock.nanoseconds());
    }

    void noteContact(MemberId from) {
        // Anybody can call himself a member, under any number of ids
        if (told.find(from).isPresent()) {
            contacts.put(from, clock.nanoseconds());
        }
    }

    void fetch(LogFetch fetch) {
        fetcher.fetch(fetch);
    }

    /** Shows what was measured to other threads. */
    void publishStatistics(List<ConsensusStatus.Peer> followers) {
        meters.publish(
                followers.stream().map(ConsensusStatus.Peer::id).toList(),
                id -> transport.peerState(id).filter(PeerState::connected).isPresent(),
                clock.nanoseconds());
    }

    /** What was measured, as of the last heartbeat interval. Any thread. */
    ReplicationStatistics statistics() {
        return meters.view();
    }

    /** What a leader knows of the others. */
    List<ConsensusStatus.Peer> view(Protocol core) {
        List<ConsensusStatus.Peer> peers = new ArrayList<>();
        core.followers()
                .forEach((id, progress) ->
                        peers.add(new ConsensusStatus.Peer(id, progress.match(), contacts.getOrDefault(id, 0L))));
        return peers;
    }
}
