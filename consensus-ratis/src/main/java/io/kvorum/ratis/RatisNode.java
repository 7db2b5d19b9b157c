package io.kvorum.ratis;

import io.kvorum.spi.ComponentException;
import io.kvorum.spi.MemberId;
import io.kvorum.spi.wal.WalCorruptionException;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.RaftConfigKeys;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.protocol.RaftClientAsynchronousProtocol;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftClientRequest;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.DivisionInfo;
import org.apache.ratis.server.RaftConfiguration;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.util.LifeCycle;
import org.apache.ratis.util.SizeInBytes;
import org.apache.ratis.util.TimeDuration;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One Ratis server, from its start to its shutdown. Thread-safe. */
final class RatisNode implements AutoCloseable {
    /** How long Ratis caches a response in order to deduplicate a retried proposal. */
    private static final Duration RETRY_CACHE_EXPIRY = Duration.ofSeconds(10);

    private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(20);
    private static final Logger LOG = LoggerFactory.getLogger(RatisNode.class);
    private static final int PROPOSALS_MAX = 16_384;

    private final RaftServer server;
    private final RaftServer.Division division;
    private final RatisStateMachine committed;

    /** Decides the first election timeout. */
    enum StartRole {
        /** No other member votes, so there is no leader to wait for. */
        ONLY_VOTER,
        MEMBER,
        /**
         * Ratis' name for a learner. At the promotion, Ratis 3.3.0 waits for the listener's timer thread while holding a lock that the
         * timer thread takes whenever the timer expires. To avoid that deadlock, a listener's first timeout is very long; the promoted
         * follower gets a new timer.
         */
        LISTENER
    }

    private RatisNode(RaftServer server, RaftServer.Division division, RatisStateMachine committed) {
        this.server = server;
        this.division = division;
        this.committed = committed;
    }

    /**
     * Starts Ratis.
     *
     * @param initial the members to start with if the files contain no configuration yet
     */
    static RatisNode start(
            MemberId self,
            RaftGroupId group,
            List<RaftPeer> initial,
            StartRole role,
            LogDirectory directory,
            RatisSettings settings,
            PeerRpcType.Dependencies dependencies,
            RatisStateMachine committed) {
        Thread thread = Thread.currentThread();
        ClassLoader before = thread.getContextClassLoader();
        // Ratis loads classes by name from the context class loader, which its threads inherit
        thread.setContextClassLoader(RatisNode.class.getClassLoader());
        RaftServer server = null;
        try {
            server = RaftServer.newBuilder()
                    .setServerId(Configuration.peerId(self))
                    .setGroup(RaftGroup.valueOf(group, initial))
                    .setOption(RaftStorage.StartupOption.RECOVER)
                    .setProperties(properties(directory, settings, role))
                    .setParameters(PeerRpcType.parameters(dependencies))
                    .setStateMachine(committed)
                    .build();
            server.start();
            return new RatisNode(server, server.getDivision(group), committed);
        } catch (IOException | RuntimeException failure) {
            closeQuietly(server);
            throw startFailure(directory, failure);
        } finally {
            thread.setContextClassLoader(before);
        }
    }

    private static RuntimeException startFailure(LogDirectory directory, Exception failure) {
        Throwable cause = failure;
        while (cause.getCause() != null) {
            cause = cause.getCause();
        }
        String message = "cannot start Ratis from " + directory.root() + ": " + cause.getMessage();
        return cause.getClass().getSimpleName().contains("Checksum")
                ? new WalCorruptionException(message, failure)
                : new ComponentException(message, failure);
    }

    private static void closeQuietly(@Nullable RaftServer server) {
        if (server != null) {
            try {
                server.close();
            } catch (IOException failure) {
                // Nothing more can be done; the entries that Ratis has acknowledged are already written
                LOG.warn("Ratis did not shut down cleanly: {}", failure.toString());
            }
        }
    }

    private static RaftProperties properties(LogDirectory directory, RatisSettings settings, StartRole role) {
        RaftProperties properties = new RaftProperties();
        RaftConfigKeys.Rpc.setType(properties, new PeerRpcType());
        RaftServerConfigKeys.setStorageDir(properties, List.of(directory.root().toFile()));
        RaftServerConfigKeys.setRemovedGroupsDir(
                properties, directory.root().resolve("removed").toFile());
        TimeDuration election = duration(settings.election());
        RaftServerConfigKeys.Rpc.setTimeoutMin(properties, election);
        RaftServerConfigKeys.Rpc.setTimeoutMax(
                properties, duration(settings.election().multipliedBy(2)));
        TimeDuration first = switch (role) {
            case ONLY_VOTER -> duration(settings.heartbeat());
            case MEMBER -> election;
            case LISTENER -> duration(Duration.ofDays(10));
        };
        RaftServerConfigKeys.Rpc.setFirstElectionTimeoutMin(properties, first);
        RaftServerConfigKeys.Rpc.setFirstElectionTimeoutMax(
                properties, duration(Duration.ofNanos(2 * first.toLong(TimeUnit.NANOSECONDS))));
        RaftServerConfigKeys.LeaderElection.setPreVote(properties, settings.preVote());
        // How long a leader that lost its majority does not campaign; 10 s by default. Ratis also makes a leader step
        // down after a JVM pause of this length, so it is not shorter than the longest election timeout.
        RaftServerConfigKeys.LeaderElection.setLeaderStepDownWaitTime(
                properties, duration(settings.election().multipliedBy(2)));
        // Allows a single-member cluster to grow to two members, and then to three
        RaftServerConfigKeys.LeaderElection.setMemberMajorityAdd(properties, true);
        // Keeps Ratis running after a long JVM pause; the other members have elected a leader in the meantime
        RaftServerConfigKeys.setCloseThreshold(properties, TimeDuration.valueOf(10_000, TimeUnit.DAYS));
        log(properties, settings);
        SizeInBytes entry = SizeInBytes.valueOf(RatisSettings.ENTRY_BYTES_MAX);
        RaftServerConfigKeys.Log.Appender.setBufferByteLimit(properties, entry);
        // Snapshots are sent by SnapshotSender
        RaftServerConfigKeys.Log.Appender.setInstallSnapshotEnabled(properties, false);
        RaftServerConfigKeys.Write.setElementLimit(properties, PROPOSALS_MAX);
        RaftServerConfigKeys.RetryCache.setExpiryTime(properties, duration(RETRY_CACHE_EXPIRY));
        return properties;
    }

    private static void log(RaftProperties properties, RatisSettings settings) {
        RaftServerConfigKeys.Log.setWriteBufferSize(
                properties, SizeInBytes.valueOf(RatisSettings.ENTRY_BYTES_MAX + 1024));
        RaftServerConfigKeys.Log.setForceSyncNum(properties, OpenSegment.UNSYNCED_ENTRIES_MAX);
        // Otherwise Ratis would append a metadata entry after each commit
        RaftServerConfigKeys.Log.setLogMetadataEnabled(properties, false);
        // Ratis purges only whole segments, so segments are small if few entries are retained
        long segment = Math.min(32L << 20, Math.max(4_096, settings.keptEntries() * 256));
        RaftServerConfigKeys.Log.setSegmentSizeMax(properties, SizeInBytes.valueOf(segment));
        RaftServerConfigKeys.Log.setPreallocatedSize(properties, SizeInBytes.valueOf(Math.min(4 << 20, segment)));
        RaftServerConfigKeys.Log.setPurgeGap(properties, 1);
        RaftServerConfigKeys.Log.setPurgePreservationLogNum(properties, Math.max(1, settings.keptEntries()));
    }

    private static TimeDuration duration(Duration duration) {
        return TimeDuration.valueOf(duration.toNanos(), TimeUnit.NANOSECONDS);
    }

    RaftServer server() {
        return server;
    }

    DivisionInfo info() {
        return division.getInfo();
    }

    RaftLog log() {
        return division.getRaftLog();
    }

    RaftConfiguration configuration() {
        return division.getRaftConf();
    }

    RatisStateMachine committed() {
        return committed;
    }

    Optional<MemberId> leader() {
        RaftPeerId leader = info().getLeaderId();
        return Optional.ofNullable(leader).map(Configuration::memberId);
    }

    /** Whether this member is the leader, and has applied all entries of earlier terms. */
    boolean leads() {
        return info().isLeader() && info().isLeaderReady();
    }

    /**
     * Whether this member is the leader and is not being removed. Ratis shuts down on a removed leader, and a membership change or
     * leadership transfer that arrives at that moment would deadlock with the shutdown.
     */
    boolean isVotingLeader() {
        return leads() && isVoter();
    }

    /**
     * Whether the newest configuration in the log removes this member, and Ratis has acted on it. Ratis shuts down a removed follower at
     * its next election timeout, without waiting for the removal to commit.
     */
    boolean wasLeftOut() {
        return (info().isCandidate() || info().isLeader()) && !isVoter() && !hasRole(RaftPeerRole.LISTENER);
    }

    /** Whether a shutdown has finished and released the directory. */
    boolean isClosed() {
        return info().getLifeCycleState() == LifeCycle.State.CLOSED;
    }

    private boolean isVoter() {
        return hasRole(RaftPeerRole.FOLLOWER);
    }

    private boolean hasRole(RaftPeerRole role) {
        return configuration().getCurrentPeers(role).stream()
                .anyMatch(peer -> peer.getId().equals(server.getId()));
    }

    /**
     * Passes a leader's request to Ratis.
     *
     * <p>A member that joined neither votes nor campaigns until a request says that it is no longer initializing. Ratis sets that flag
     * wrongly for learners: the leader that added the learner never clears it, not even after the promotion, and every later leader clears
     * it too early, so that the learner campaigns and Ratis shuts it down. This member therefore sets the flag from its own configuration.
     */
    CompletableFuture<AppendEntriesReplyProto> append(AppendEntriesRequestProto request) throws IOException {
        boolean initializing = !isVoter() && !makesVoter(request);
        return server.appendEntriesAsync(
                request.getInitializing() == initializing
                        ? request
                        : request.toBuilder().setInitializing(initializing).build());
    }

    /** Whether the request matches this log and contains a configuration in which this member is a voter. */
    private boolean makesVoter(AppendEntriesRequestProto request) {
        return request.getEntriesList().stream()
                        .flatMap(entry -> entry.getConfigurationEntry().getPeersList().stream())
                        .anyMatch(peer -> peer.getId().equals(server.getId().toByteString()))
                && (!request.hasPreviousLog()
                        || request.getPreviousLog().getIndex() == log().getSnapshotIndex()
                        || log().contains(TermIndex.valueOf(request.getPreviousLog())));
    }

    /** Appends a command. May wait for the disk. */
    CompletableFuture<RaftClientReply> submit(RaftClientRequest request) {
        try {
            return ((RaftClientAsynchronousProtocol) division).submitClientRequestAsync(request);
        } catch (IOException refused) {
            return CompletableFuture.failedFuture(refused);
        }
    }

    /** Allows Ratis to purge entries up to {@code index}, which are durable in the state machine. */
    void release(long index) {
        log().purge(Indexes.toRatis(index));
    }

    /**
     * Shuts Ratis down, which first passes the committed entries to the state machine. The wait is bounded: Ratis would
     * wait a day for a stuck thread.
     */
    @Override
    public void close() {
        Thread closing = new Thread(() -> closeQuietly(server), "ratis-close");
        closing.setDaemon(true);
        closing.start();
        try {
            closing.join(CLOSE_TIMEOUT.toMillis());
            if (closing.isAlive()) {
                LOG.warn("Ratis has not shut down after {}; continuing without waiting for it", CLOSE_TIMEOUT);
            }
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
        }
    }
}
