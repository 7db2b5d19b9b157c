package io.kvorum.ratis;

import io.kvorum.spi.Bytes;
import io.kvorum.spi.MemberId;
import io.kvorum.spi.consensus.ReplicatedStateMachine;
import io.kvorum.spi.consensus.SnapshotSource;
import io.kvorum.spi.peer.PeerState;
import io.kvorum.spi.peer.PeerTarget;
import io.kvorum.spi.peer.PeerTransport;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Sends a snapshot to a member that needs entries which have been purged. Any thread. */
final class SnapshotSender {
    private static final Logger LOG = LoggerFactory.getLogger(SnapshotSender.class);
    /** A large state takes seconds per gigabyte until it is taken over; if the connection breaks, this ends at once. */
    private static final Duration INSTALL_TIMEOUT = Duration.ofHours(1);

    private final ReplicatedStateMachine machine;
    private final PeerTransport peers;
    private final Supplier<LogEntryProto> configuration;

    /** @param configuration of Ratis as it is now: the receiver's log begins behind the entry that has it */
    SnapshotSender(ReplicatedStateMachine machine, PeerTransport peers, Supplier<LogEntryProto> configuration) {
        this.machine = machine;
        this.peers = peers;
        this.configuration = configuration;
    }

    /** Whether that member is connected. */
    boolean reaches(MemberId id) {
        return peers.peerState(id).filter(PeerState::connected).isPresent();
    }

    /** Completes with the entry up to which that member has the state, when it has taken it over. */
    CompletableFuture<Long> send(MemberId to) {
        CompletableFuture<Long> done = new CompletableFuture<>();
        if (!machine.lane()
                .offer(() -> machine.snapshot().whenComplete((source, failure) -> {
                    if (failure == null) {
                        send(to, source, done);
                    } else {
                        done.completeExceptionally(failure);
                    }
                }))) {
            done.completeExceptionally(new IllegalStateException("the state machine is overloaded"));
        }
        done.whenComplete((index, failure) -> {
            if (failure != null) {
                LOG.warn("member {} did not install the snapshot; retrying: {}", to, failure.toString());
            }
        });
        return done;
    }

    private void send(MemberId to, SnapshotSource source, CompletableFuture<Long> done) {
        long index = source.meta().index();
        Bytes head;
        try {
            head = new SnapshotHeader(source.meta(), configuration.get()).encode();
        } catch (RuntimeException notLeading) {
            source.close();
            done.completeExceptionally(notLeading);
            return;
        }
        peers.sendSnapshot(to, PeerRequests.CHANNEL, head, source)
                .thenCompose(sent -> peers.channel(PeerRequests.CHANNEL)
                        .call(
                                new PeerTarget.Known(to),
                                PeerMessage.encode(
                                        PeerMessage.Kind.INSTALL,
                                        ByteBuffer.allocate(8).putLong(0, index)),
                                INSTALL_TIMEOUT))
                .whenComplete((response, failure) -> {
                    source.close();
                    if (failure == null) {
                        done.complete(index);
                    } else {
                        done.completeExceptionally(failure);
                    }
                });
    }
}
