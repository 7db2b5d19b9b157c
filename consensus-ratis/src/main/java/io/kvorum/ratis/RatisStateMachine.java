package io.kvorum.ratis;

import io.kvorum.replication.ApplyQueue;
import io.kvorum.spi.Bytes;
import io.kvorum.spi.consensus.AppliedState;
import io.kvorum.spi.consensus.CommittedEntry;
import io.kvorum.spi.consensus.Membership;
import io.kvorum.spi.runtime.NodeRuntime;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentNavigableMap;
import java.util.concurrent.ConcurrentSkipListMap;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftConfigurationProto;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftGroupMemberId;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.storage.FileInfo;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.statemachine.SnapshotInfo;
import org.apache.ratis.statemachine.TransactionContext;
import org.apache.ratis.statemachine.impl.BaseStateMachine;

/**
 * The state machine that Ratis sees: forwards each committed entry, once and in order. Ratis treats {@code base} as a snapshot and
 * starts after it. Each start of Ratis gets a new instance.
 */
final class RatisStateMachine extends BaseStateMachine {
    /** Callbacks to {@link RatisMember}. Committed entries go to the {@link ApplyQueue} instead. */
    interface Events {
        /** Ratis is about to append a command in the current term; an exception keeps it out of the log. */
        void beforeAppend(TransactionContext command) throws IOException;

        /** A command is about to be forwarded to the state machine. */
        void beforeApply(LogEntryProto entry);

        /** An entry has changed the membership. */
        void membersChanged(Membership members);

        /** The leader has changed, possibly to this member. */
        void leaderChanged();

        /** This member is the leader, and all entries of earlier terms have been forwarded. */
        void leading(long term);
    }

    private record Base(TermIndex at) implements SnapshotInfo {
        @Override
        public TermIndex getTermIndex() {
            return at;
        }

        @Override
        public List<FileInfo> getFiles() {
            return List.of();
        }
    }

    private final Optional<TermIndex> base;
    private final ApplyQueue applyQueue;
    private final FirstPromise promise;
    private final DirectorySync sync;
    private final NodeRuntime runtime;
    private final Events events;
    private final ConcurrentNavigableMap<Long, RaftConfigurationProto> configurations = new ConcurrentSkipListMap<>();
    private volatile AppliedState forwarded;
    private volatile boolean ready;

    RatisStateMachine(
            AppliedState base,
            ApplyQueue applyQueue,
            FirstPromise promise,
            DirectorySync sync,
            NodeRuntime runtime,
            Events events) {
        this.base = Indexes.toRatis(base);
        this.forwarded = base;
        this.applyQueue = applyQueue;
        this.promise = promise;
        this.sync = sync;
        this.runtime = runtime;
        this.events = events;
    }

    /** The state after the last entry that was forwarded. Any thread. */
    AppliedState forwarded() {
        return forwarded;
    }

    @Override
    public void initialize(RaftServer server, RaftGroupId group, RaftStorage storage) throws IOException {
        super.initialize(server, group, storage);
        base.ifPresent(this::setLastAppliedTermIndex);
    }

    // Ratis expects null if there is no snapshot
    @Override
    @SuppressWarnings("NullAway")
    public SnapshotInfo getLatestSnapshot() {
        return base.map(Base::new).orElse(null);
    }

    /** Ratis calls this before each sync of its log. */
    @Override
    public CompletableFuture<Void> flush(long index) {
        sync.beforeLogSync();
        return CompletableFuture.completedFuture(null);
    }

    @Override
    public TransactionContext preAppendTransaction(TransactionContext command) throws IOException {
        events.beforeAppend(command);
        return command;
    }

    @Override
    public CompletableFuture<Message> applyTransaction(TransactionContext command) {
        LogEntryProto entry = command.getLogEntry();
        events.beforeApply(entry);
        byte[] payload = entry.getStateMachineLogEntry().getLogData().toByteArray();
        try {
            forward(
                    new CommittedEntry.Command(
                            Indexes.fromRatis(entry.getIndex()), entry.getTerm(), Bytes.wrap(payload)),
                    payload.length);
        } catch (InterruptedIOException stopped) {
            return CompletableFuture.failedFuture(stopped);
        }
        updateLastAppliedTermIndex(entry.getTerm(), entry.getIndex());
        return CompletableFuture.completedFuture(Message.EMPTY);
    }

    /** Also called, out of order, for the configuration of a snapshot; {@link #notifyTermIndexUpdated} follows only for a log entry. */
    @Override
    public void notifyConfigurationChanged(long term, long index, RaftConfigurationProto configuration) {
        configurations.put(index, configuration);
    }

    @Override
    public void notifyTermIndexUpdated(long term, long index) {
        Optional<Configuration> configuration =
                Optional.ofNullable(configurations.get(index)).flatMap(Configuration::read);
        configurations.headMap(index, true).clear();
        try {
            forward(entry(Indexes.fromRatis(index), term, configuration), 0);
        } catch (InterruptedIOException stopped) {
            return;
        }
        updateLastAppliedTermIndex(term, index);
        if (ready) {
            ready = false;
            events.leading(term);
        }
    }

    /**
     * A leader repeats the configuration at the start of its term, and members are added to Ratis later than to Kvorum: neither is a
     * membership change. A requested change counts as one even if it leaves the membership as it was.
     */
    private CommittedEntry entry(long index, long term, Optional<Configuration> configuration) {
        if (configuration.isPresent()) {
            Configuration.Payload payload = configuration.get().payload();
            boolean requested = payload.change() && payload.term() == term;
            if (requested || !payload.membership().equals(forwarded.membership())) {
                return new CommittedEntry.MembershipChanged(index, term, payload.membership(), payload.context());
            }
        }
        return new CommittedEntry.Blank(index, term);
    }

    private void forward(CommittedEntry entry, long bytes) throws InterruptedIOException {
        promise.give();
        // A single voter elects itself without a request
        sync.afterTerm(entry.term());
        try {
            applyQueue.awaitRoom();
            applyQueue.apply(List.of(entry), bytes);
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("the member is stopping");
        }
        forwarded = forwarded.after(entry);
        if (entry instanceof CommittedEntry.MembershipChanged changed) {
            events.membersChanged(changed.membership());
        }
    }

    @Override
    public void notifyLeaderChanged(RaftGroupMemberId self, RaftPeerId leader) {
        events.leaderChanged();
    }

    /** Ratis calls this before it reports the first entry of the term as applied. */
    @Override
    public void notifyLeaderReady() {
        ready = true;
    }

    /** Halts the member: after a failed write or sync of the log, it must not vote or acknowledge entries. */
    @Override
    @SuppressWarnings("NullAway")
    public void notifyLogFailed(Throwable cause, LogEntryProto entry) {
        runtime.halt(
                "Ratis failed to write its log. Check the disk and its free space, then restart the member", cause);
    }
}
