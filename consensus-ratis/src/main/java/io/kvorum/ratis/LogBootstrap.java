package io.kvorum.ratis;

import io.kvorum.spi.ComponentException;
import io.kvorum.spi.MemberId;
import io.kvorum.spi.consensus.AppliedState;
import io.kvorum.spi.consensus.Bootstrap;
import io.kvorum.spi.consensus.ConsensusContext;
import io.kvorum.spi.consensus.Member;
import io.kvorum.spi.consensus.Membership;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;

/** Checks a member's log against its applied state, and prepares the files before Ratis starts. */
final class LogBootstrap {
    private final ConsensusContext context;
    private final LogDirectory directory;
    private final AppliedState applied;

    LogBootstrap(ConsensusContext context, LogDirectory directory, AppliedState applied) {
        this.context = context;
        this.directory = directory;
        this.applied = applied;
    }

    /**
     * Prepares the files.
     *
     * @return the initial configuration, which Ratis uses if its files contain none
     * @throws ComponentException if the log is missing, or is inconsistent with the applied state
     */
    Optional<Configuration> prepare() {
        boolean fresh = context.bootstrap() instanceof Bootstrap.New || context.bootstrap() instanceof Bootstrap.Join;
        // Ratis applies only entries that it has synced, but a state from a snapshot proves nothing about this log
        directory.recoverOpenSegment(noted() < applied.index() ? Indexes.toRatis(applied.index()) : -1);
        Optional<LogDirectory.Range> entries = directory.entries();
        if (!directory.exists() && !fresh || context.hasPromised() && entries.isEmpty() && noted() == 0) {
            throw new ComponentException("the Ratis log in " + directory.root()
                    + " is missing, but this member has run before. " + LogDirectory.REMEDY);
        }
        if (fresh && entries.isEmpty() && applied.index() > 0) {
            // Every founding member has restored its state from the same backup
            directory.noteSnapshot(applied.index(), Optional.empty());
        }
        requireContinuation(entries);
        if (context.bootstrap() instanceof Bootstrap.New founding && entries.isEmpty()) {
            directory.writeFounders(
                    Configuration.founding(founding.membership()).entry(0));
        }
        if (context.bootstrap() instanceof Bootstrap.ForceNew) {
            forceNewCluster(directory.entries());
        }
        return directory.founders().flatMap(entry -> Configuration.read(entry.getConfigurationEntry()));
    }

    private long noted() {
        return directory.notedSnapshot();
    }

    private void requireContinuation(Optional<LogDirectory.Range> entries) {
        long last = entries.map(LogDirectory.Range::last).orElse(-1L);
        long reached = Indexes.toRatis(applied.index());
        if (last < reached && noted() < applied.index()) {
            throw new ComponentException("the Ratis log in " + directory.root() + " ends at entry "
                    + Indexes.fromRatis(last) + ", but this member has applied " + applied.index()
                    + ". " + LogDirectory.REMEDY);
        }
        if (entries.isPresent() && entries.get().first() > reached + 1) {
            throw new ComponentException("the Ratis log in " + directory.root() + " starts at entry "
                    + Indexes.fromRatis(entries.get().first()) + ", but this member has applied only " + applied.index()
                    + ". " + LogDirectory.REMEDY);
        }
        if (last < reached || applied.index() > 0 && noted() == applied.index()) {
            directory.continueAfter(applied);
        }
    }

    /** Treats the whole log as committed, and makes this member the only one. */
    private void forceNewCluster(Optional<LogDirectory.Range> entries) {
        Membership before = directory
                .lastConfiguration()
                .map(LogBootstrap::newest)
                .orElseThrow(() -> new ComponentException("cannot apply --force-new-cluster: the Ratis log in "
                        + directory.root() + " contains no membership. Restore a backup instead"));
        MemberId self = context.memberId();
        List<MemberId> removed = new ArrayList<>(before.removed());
        before.members().stream().map(Member::id).filter(id -> !id.equals(self)).forEach(removed::add);
        Member alone = new Member(self, before.find(self).map(Member::peerUrls).orElse(List.of()), false);
        long next = 1 + entries.map(LogDirectory.Range::last).orElse(Indexes.toRatis(applied.index()));
        Configuration configuration = Configuration.founding(new Membership(List.of(alone), removed));
        directory.writeConfiguration(configuration.entry(next));
        directory.writeFounders(configuration.entry(0));
    }

    /** The new membership, even if the entry is a joint configuration. */
    private static Membership newest(LogEntryProto entry) {
        return Configuration.read(entry.getConfigurationEntry().toBuilder()
                        .clearOldPeers()
                        .clearOldListeners()
                        .build())
                .map(configuration -> configuration.payload().membership())
                .orElse(Membership.EMPTY);
    }
}
