package io.kvorum.ratis;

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
    /** Callbacks for events other than entries. */
    interface Events {
        /** Ratis is about to append a command under the present term; an exception keeps it out of the log. */
        void beforeAppend(TransactionContext command) throws IOException;

        /** A command is about to be passed on. */
        void beforeApply(LogEntryProto entry);

        /** An entry changes the members. */
        void membersChanged(Membership members);

        /** Another member leads, or this one does. */
        void leaderChanged();

        /** This member leads, and all entries of earlier terms were passed on. */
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

    /** The state after the last entry that was passed on. Any thread. */
    AppliedState forwarded() {
        return forwarded;
    }

    @Override
    public void initialize(RaftServer server, RaftGroupId group, RaftStorage storage) throws IOException {
        super.initialize(server, group, storage);
        base.ifPresent(this::setLastAppliedTermIndex);
    }

    // Ratis asks for null if there is none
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
            pass(
                    new CommittedEntry.Command(
                            Indexes.fromRatis(entry.getIndex()), entry.getTerm(), Bytes.wrap(payload)),
                    payload.length);
        } catch (InterruptedIOException stopped) {
            return CompletableFuture.failedFuture(stopped);
        }
        updateLastAppliedTermIndex(entry.getTerm(), entry.getIndex());
        return CompletableFuture.completedFuture(Message.EMPTY);
    }

    /** Also called, out of order, for a configuration that comes with a snapshot; the next call says whether it is an entry. */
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
            pass(entry(Indexes.fromRatis(index), term, configuration), 0);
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
     * A leader begins its term by repeating the configuration, and Ratis gets to know members later than Kvorum: neither is a change of
     * membership. That one asked for the members to be as they are already is one.
     */
    private CommittedEntry entry(long index, long term, Optional<Configuration> configuration) {
        if (configuration.isPresent()) {
            Configuration.Payload payload = configuration.get().payload();
            boolean asked = payload.change() && payload.term() == term;
            if (asked || !payload.membership().equals(forwarded.membership())) {
                return new CommittedEntry.MembershipChanged(index, term, payload.membership(), payload.context());
            }
        }
        return new CommittedEntry.Blank(index, term);
    }

    private void pass(CommittedEntry entry, long bytes) throws InterruptedIOException {
        promise.give();
        // A single voter elects itself without a request
        sync.afterTerm(entry.term());
        try {
            applyQueue.apply(entry, bytes);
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

    /** Ratis says so before it says that the first entry of the term is applied. */
    @Override
    public void notifyLeaderReady() {
        ready = true;
    }

    /** A failed write or sync of the log: nothing may be promised any more. */
    @Override
    @SuppressWarnings("NullAway")
    public void notifyLogFailed(Throwable cause, LogEntryProto entry) {
        runtime.halt(
                "Ratis failed to write its log. Check the disk and its free space, then restart the member", cause);
    }
}
