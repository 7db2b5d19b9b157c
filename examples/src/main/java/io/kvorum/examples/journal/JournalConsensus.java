package io.kvorum.examples.journal;

import io.kvorum.spi.Bytes;
import io.kvorum.spi.ComponentException;
import io.kvorum.spi.MemberId;
import io.kvorum.spi.consensus.AppliedState;
import io.kvorum.spi.consensus.Bootstrap;
import io.kvorum.spi.consensus.CommittedEntry;
import io.kvorum.spi.consensus.Consensus;
import io.kvorum.spi.consensus.ConsensusContext;
import io.kvorum.spi.consensus.ConsensusStatus;
import io.kvorum.spi.consensus.Member;
import io.kvorum.spi.consensus.Membership;
import io.kvorum.spi.consensus.MembershipChange;
import io.kvorum.spi.consensus.ProposalFailure;
import io.kvorum.spi.consensus.ProposalKind;
import io.kvorum.spi.consensus.ReplicatedStateMachine;
import io.kvorum.spi.runtime.Signal;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** One member that writes what is proposed into a journal of its own, on a thread of its own. */
final class JournalConsensus implements Consensus {
    private final ConsensusContext context;
    private final BlockingQueue<Wish> wishes = new ArrayBlockingQueue<>(10_000);
    private final BlockingQueue<List<CommittedEntry>> written = new ArrayBlockingQueue<>(10);
    private final Thread writer = new Thread(this::write, "journal");
    private Journal journal;
    private ReplicatedStateMachine machine;
    private Signal apply;
    private boolean leads;
    private volatile long term;
    private volatile long committed;
    private volatile boolean closed;

    JournalConsensus(ConsensusContext context) {
        this.context = context;
    }

    /** A command (no addresses), or new addresses of this member with the change's context. */
    private record Wish(Bytes bytes, List<String> addresses, Consumer<ProposalFailure> onFailure) {}

    @Override
    public void start(ReplicatedStateMachine startedMachine) {
        machine = startedMachine;
        apply = machine.lane().signal(this::apply);
        AppliedState applied = machine.applied(); // from here on the journal is replayed
        try {
            journal = new Journal(context.directory(), context.memberId());
            List<CommittedEntry> found = journal.found();
            boolean founds = context.bootstrap() instanceof Bootstrap.New;
            if (found.size() < applied.index() || found.isEmpty() && (!founds || context.hasPromised())) {
                throw new ComponentException("the journal in " + context.directory() + " was lost; restore it");
            }
            long index = found.size() + 1L;
            term = found.isEmpty() ? 1 : found.get(found.size() - 1).term() + 1;
            CommittedEntry first = found.isEmpty()
                    ? new CommittedEntry.MembershipChanged(
                            index, term, ((Bootstrap.New) context.bootstrap()).membership(), Bytes.EMPTY)
                    : new CommittedEntry.Blank(index, term);
            journal.append(List.of(first));
            context.beforeFirstPromise(); // CON-12: the journal has the member now
            List<CommittedEntry> missing = new ArrayList<>(found.subList((int) applied.index(), found.size()));
            missing.add(first);
            hand(missing);
        } catch (IOException failure) {
            throw new ComponentException("the journal cannot be opened: " + failure, failure);
        }
        writer.start();
    }

    private void write() {
        try {
            while (!closed) {
                Wish first = wishes.poll(100, TimeUnit.MILLISECONDS);
                if (first != null) {
                    List<Wish> taken = new ArrayList<>(List.of(first));
                    wishes.drainTo(taken, 1_000);
                    List<CommittedEntry> entries = new ArrayList<>();
                    taken.forEach(wish -> entries.add(entry(committed + 1 + entries.size(), wish)));
                    journal.append(entries); // CON-3: before anybody hears of them
                    hand(entries);
                }
            }
        } catch (IOException | RuntimeException failure) {
            context.runtime().halt("the journal cannot be written", failure);
        } catch (InterruptedException nobodyDoes) {
            Thread.currentThread().interrupt();
        }
    }

    private CommittedEntry entry(long index, Wish wish) {
        if (wish.addresses().isEmpty()) {
            return new CommittedEntry.Command(index, term, wish.bytes());
        }
        Member self = new Member(context.memberId(), wish.addresses(), false);
        return new CommittedEntry.MembershipChanged(
                index, term, new Membership(List.of(self), List.of()), wish.bytes());
    }

    /** To the machine's lane; waits while that has much to do. */
    private void hand(List<CommittedEntry> entries) {
        committed = entries.get(entries.size() - 1).index();
        try {
            while (!closed && !written.offer(entries, 100, TimeUnit.MILLISECONDS)) {
                apply.raise();
            }
        } catch (InterruptedException nobodyDoes) {
            Thread.currentThread().interrupt();
        }
        apply.raise();
    }

    /** On the machine's lane (CON-7). */
    private void apply() {
        for (List<CommittedEntry> entries = written.poll(); entries != null; entries = written.poll()) {
            if (!leads) {
                machine.onLeaderChanged(Optional.of(context.memberId()), term);
            }
            machine.apply(entries);
            if (!leads) {
                leads = true;
                machine.onLeading(term);
            }
        }
    }

    @Override
    public void propose(Bytes command, ProposalKind kind, Consumer<ProposalFailure> onFailure) {
        offer(new Wish(command, List.of(), onFailure));
    }

    @Override
    public void changeMembership(MembershipChange change, Bytes why, Consumer<ProposalFailure> onFailure) {
        if (change instanceof MembershipChange.UpdateAddresses update
                && update.member().equals(context.memberId())) {
            offer(new Wish(why, update.peerUrls(), onFailure));
        } else {
            onFailure.accept(new ProposalFailure.Dropped("consensus own-log is for one member"));
        }
    }

    private void offer(Wish wish) {
        if (closed) {
            wish.onFailure().accept(new ProposalFailure.Dropped("the member stops"));
        } else if (!wishes.offer(wish)) {
            wish.onFailure().accept(new ProposalFailure.Overloaded());
        }
    }

    @Override
    public CompletionStage<Long> readIndex() {
        return CompletableFuture.completedFuture(committed);
    }

    @Override
    public CompletionStage<Void> transferLeadership(MemberId to) {
        return CompletableFuture.completedFuture(null);
    }

    @Override
    public ConsensusStatus status() {
        return new ConsensusStatus(
                ConsensusStatus.Role.LEADER,
                Optional.of(context.memberId()),
                term,
                committed,
                committed,
                context.runtime().clock().nanoseconds(),
                List.of());
    }

    @Override
    public void close() {
        closed = true;
        try {
            writer.join();
            if (journal != null) {
                journal.close();
            }
        } catch (IOException failure) {
            throw new ComponentException("the journal cannot be closed: " + failure, failure);
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
        }
        wishes.forEach(wish -> wish.onFailure().accept(new ProposalFailure.Dropped("the member stops")));
        wishes.clear();
    }
}
