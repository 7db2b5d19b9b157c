package io.kvorum.server.recovery;

import io.kvorum.engine.Engine;
import io.kvorum.engine.cluster.MembersProtocol.Members;
import io.kvorum.engine.origin.PeerQueries;
import io.kvorum.server.directory.DataDirectory;
import io.kvorum.server.directory.Mark;
import io.kvorum.server.directory.NodeIdentity;
import io.kvorum.spi.ComponentException;
import io.kvorum.spi.consensus.Bootstrap;
import io.kvorum.spi.consensus.Membership;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides whether {@code --force-new-cluster} applies, and makes the member begin an era if it may lack writes. {@link Mark#FORCED} is written first, so that any
 * later start finishes the recovery. When the era has begun, the mark says {@code used}, and the flag is ignored until a start without it.
 * Asking the peers is not enough, because peers that are only restarting or cut off look like lost ones. One call at a time.
 */
public final class ForcedRecovery {
    private static final Logger LOG = LoggerFactory.getLogger(ForcedRecovery.class);
    private static final String BEGUN = "";
    private static final String USED = "used";

    private final RecoverySettings settings;
    private final DataDirectory directory;
    private final PeerQueries peers;
    private final NodeIdentity identity;
    private final Bootstrap requested;
    private final Optional<String> found;
    private List<String> formerUrls = List.of();
    private boolean forcing;
    private volatile boolean ready;

    /** @param requested as the life cycle has decided from the settings */
    public ForcedRecovery(
            RecoverySettings settings,
            DataDirectory directory,
            PeerQueries peers,
            NodeIdentity identity,
            Bootstrap requested) {
        this.settings = settings;
        this.directory = directory;
        this.peers = peers;
        this.identity = identity;
        this.requested = requested;
        this.found = directory.textOf(Mark.FORCED);
    }

    /** Call it once, and create consensus when the stage has completed. A refusal is a {@link ComponentException}, thrown or in the stage. */
    public CompletionStage<Void> decide(Engine engine) {
        formerUrls = Stream.concat(QuorumProbe.urlsIn(engine.membership(), identity), settings.listedUrls().stream())
                .distinct()
                .toList();
        return check(engine).thenRun(() -> {
            if (isUnfinished() && !settings.externalLog()) {
                requireEra(engine);
            }
        });
    }

    /**
     * The only voter has every acknowledged write, unless its directory is a copy, which has its own check. But after an earlier recovery,
     * another member may have served alone too, with higher revisions. Unless the disk is full, the identity file names an era
     * before the storage has flushed it.
     */
    private void requireEra(Engine engine) {
        // A forced start commits the tail of the log, where the others may have committed other entries.
        long lastCertain = wasInterrupted() ? 1 : engine.revision();
        Runnable require = () ->
                engine.requireEra("the member was started with --force-new-cluster", lastCertain, settings.bump());
        if (wasInterrupted()
                || settings.bump().isPresent()
                || !identity.eras().isEmpty()
                || !engine.eras().isEmpty()
                || engine.membership().voters().stream().anyMatch(voter -> !voter.equals(identity.memberId()))) {
            require.run();
        } else {
            // After a crash, the log may have voters that the storage lacks.
            engine.voterRemoved().thenRun(() -> {
                if (!ready) {
                    require.run();
                }
            });
        }
    }

    private CompletionStage<Void> check(Engine engine) {
        if (!isRequested()) {
            if (found.isPresent() && !wasInterrupted()) {
                directory.clear(Mark.FORCED);
            }
        } else if (!found.orElse(BEGUN).equals(BEGUN)) {
            requireOriginal(engine.membership());
            LOG.warn(
                    "ignoring --force-new-cluster, because it has been set since an earlier start; remove the flag. To make"
                            + " this member the only one after all, stop all members, delete {}, and start it with the flag",
                    directory.fileOf(Mark.FORCED));
        } else {
            return new QuorumProbe(peers, identity, engine.membership(), engine.eras())
                    .findsMajority(formerUrls)
                    .thenAccept(this::begin);
        }
        return CompletableFuture.completedFuture(null);
    }

    private void begin(boolean majorityRuns) {
        if (majorityRuns) {
            // This may be a copy of a member's data. A normal start would make it that member of the running cluster.
            String remedy = found.isEmpty()
                    ? "If they have their data, remove the flag to start as one of them"
                    : "An interrupted start with the flag may have removed them; to keep them, replace this member";
            throw new ComponentException(
                    "--force-new-cluster is refused, because a majority of the members is running. "
                            + remedy
                            + ". To make this member the only one, first stop all others. To run a copy beside the"
                            + " cluster, restore a snapshot");
        }
        directory.mark(Mark.FORCED, BEGUN);
        forcing = true;
        LOG.warn("--force-new-cluster makes this member the only member of its cluster; move the data of all"
                + " other members away, and add them again as new members");
    }

    /** A copy of a former survivor's data has its mark too, and would start as that member of the running cluster. */
    private void requireOriginal(Membership stored) {
        if (stored.members().size() > 1
                && stored.find(identity.memberId())
                        .filter(self -> !Set.copyOf(self.peerUrls()).equals(Set.copyOf(settings.advertisedUrls())))
                        .isPresent()) {
            throw new ComponentException("--force-new-cluster is refused, because this data has been forced before,"
                    + " and --initial-advertise-peer-urls is missing or has changed. To start as a member of its"
                    + " cluster, remove --force-new-cluster. To make this member the only one, stop all others and"
                    + " delete " + directory.fileOf(Mark.FORCED)
                    + ". To run a copy beside the cluster, restore a snapshot");
        }
    }

    /** How consensus is to start. */
    public Bootstrap bootstrap() {
        return isRequested() && !forcing ? new Bootstrap.Restart() : requested;
    }

    /** Call it when the member is ready, and so has begun its era. A refusal is a {@link ComponentException} in the stage. */
    public CompletionStage<Void> finish(Engine engine) {
        ready = true;
        if (!isUnfinished()) {
            return CompletableFuture.completedFuture(null);
        }
        return peers.askMembers(formerUrls).thenAccept(running -> {
            running.forEach(peer -> requireNotForced(peer, engine.membership()));
            if (isRequested()) {
                directory.mark(Mark.FORCED, USED);
            } else {
                directory.clear(Mark.FORCED);
            }
        });
    }

    /**
     * The flag may have been set on several machines at once, where none saw the others running. They never call each other again. Each
     * listens for peers before it asks, so no two can both pass.
     */
    private void requireNotForced(Members peer, Membership own) {
        if (peer.clusterId() == identity.clusterId()
                && peer.members().size() == 1
                && peer.find(peer.answering()).isPresent()
                && own.find(peer.answering()).isEmpty()) {
            throw new ComponentException(
                    "--force-new-cluster is refused, because member " + peer.answering()
                            + " has been forced too, so they would serve different data. Removing the flag does not undo that. Keep"
                            + " the one with the newest data: stop the others, move their data away, and add them as new members");
        }
    }

    private boolean isUnfinished() {
        return forcing || wasInterrupted();
    }

    private boolean isRequested() {
        return requested instanceof Bootstrap.ForceNew;
    }

    private boolean wasInterrupted() {
        return found.filter(text -> !text.equals(USED)).isPresent();
    }
}
