package io.kvorum.replication.driver;

import io.kvorum.replication.driver.log.LogWriter;
import io.kvorum.replication.driver.mail.Mail;
import io.kvorum.replication.message.ImplausibleMessageException;
import io.kvorum.replication.message.PeerMessage;
import io.kvorum.replication.outcome.LeaderView;
import io.kvorum.replication.outcome.Ready;
import io.kvorum.replication.protocol.Protocol;
import io.kvorum.spi.MemberId;
import io.kvorum.spi.consensus.ConsensusStatus;
import io.kvorum.spi.consensus.ReplicatedStateMachine;
import io.kvorum.spi.consensus.SnapshotMeta;
import io.kvorum.spi.consensus.SnapshotProgress;
import io.kvorum.spi.consensus.SnapshotSource;
import io.kvorum.spi.peer.PeerCallException;
import io.kvorum.spi.runtime.Lane;
import io.kvorum.spi.runtime.NodeRuntime;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Takes snapshots from the core's wish to a follower's machine. Taking one over has these steps, and a crash after any of
 * them finds the old state or the new one:
 *
 * <ol>
 *   <li>it is sealed beside the machine's state;
 *   <li>the log says, durably, that it is about to be taken over: a machine found at that index has done it, one found
 *       below it has not, and then the log counts as before;
 *   <li>the machine takes it over and is durable;
 *   <li>the log says, durably, that it begins after it;
 *   <li>only then the leader hears of it.
 * </ol>
 *
 * <p>Protocol lane.
 */
final class SnapshotExchange {
    private final NodeRuntime runtime;
    private final Lane protocolLane;
    private final Protocol core;
    private final EntryDelivery delivery;
    private final Peers peers;
    private final SnapshotReceiver receiver;
    private final SnapshotSender sender;
    private final SnapshotRate rate = new SnapshotRate();
    private final Runnable work;
    private volatile boolean stopped;

    /**
     * Makes the exchange.
     *
     * @param work has everything done that follows from what the core was told
     */
    SnapshotExchange(
            NodeRuntime runtime,
            Lane protocolLane,
            Protocol core,
            ReplicatedStateMachine machine,
            EntryDelivery delivery,
            LogWriter writer,
            Peers peers,
            Runnable work) {
        this.runtime = runtime;
        this.protocolLane = protocolLane;
        this.core = core;
        this.delivery = delivery;
        this.peers = peers;
        this.work = work;
        this.receiver = new SnapshotReceiver(machine, arrival -> later(() -> sealed(arrival)));
        this.sender = new SnapshotSender(
                runtime,
                protocolLane,
                machine,
                writer,
                rate,
                follower -> lag(follower) - writer.keptEntries(),
                this::send,
                this::sent);
    }

    /** Any thread. */
    void stop() {
        stopped = true;
        sender.stop();
    }

    /** Called once per heartbeat interval. */
    void tick() {
        rate.sample(core.lastIndex(), delivery.appliedIndex());
    }

    /** Any thread. */
    Map<MemberId, SnapshotProgress> progress() {
        return sender.progress();
    }

    void carryOut(Ready ready) {
        ready.snapshotsFor().forEach(sender::want);
        ready.install().ifPresent(this::install);
    }

    void offered(Mail.Offer mail) {
        peers.noteContact(mail.from());
        try {
            if (core.offered(mail.from(), mail.offer())) {
                receiver.accept(mail.offer(), mail.answer());
            } else {
                mail.answer()
                        .completeExceptionally(new IllegalStateException("this member does not need this snapshot"));
            }
        } catch (ImplausibleMessageException refusal) {
            peers.refuse(mail.from(), refusal);
            mail.answer().completeExceptionally(refusal);
        }
    }

    private void sealed(SnapshotReceiver.Arrival arrival) {
        if (!receiver.isCurrent(arrival)) {
            return;
        }
        if (!core.sealed(arrival.meta())) {
            receiver.drop(arrival);
        }
        work.run();
    }

    private void install(SnapshotMeta meta) {
        delivery.install(meta, receiver.takeSealed(meta), () -> later(this::installed));
    }

    private void installed() {
        core.installed();
        work.run();
    }

    private CompletionStage<Void> send(MemberId to, SnapshotSource source) {
        LeaderView view = core.leaderView();
        if (view.role() != ConsensusStatus.Role.LEADER) {
            // It was wanted by a leader; writing it has taken its time, and somebody else may lead this term.
            return CompletableFuture.failedFuture(
                    new PeerCallException(PeerCallException.Outcome.REFUSED, "this member is no longer the leader"));
        }
        return peers.sendSnapshot(to, new PeerMessage.SnapshotOffer(view.term(), source.meta()), source);
    }

    private long lag(MemberId follower) {
        return peers.view(core).stream()
                .filter(peer -> peer.id().equals(follower))
                .mapToLong(peer -> core.lastIndex() - peer.matchIndex())
                .sum();
    }

    private void sent(MemberId follower, long index) {
        core.snapshotSent(follower, index);
        work.run();
    }

    private void later(Runnable task) {
        runtime.schedule(protocolLane, Duration.ZERO, () -> {
            if (!stopped) {
                task.run();
            }
        });
    }
}
