package io.kvorum.ratis;

import io.kvorum.spi.peer.PeerCallException;
import io.kvorum.spi.peer.PeerChannel;
import io.kvorum.spi.peer.PeerTarget;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Collection;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotReplyProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionReplyProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionRequestProto;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.rpc.RpcType;
import org.apache.ratis.server.RaftServerRpc;
import org.apache.ratis.thirdparty.com.google.protobuf.MessageLite;

/** Sends Ratis' requests over Kvorum's peer transport. Incoming requests are handled by {@link PeerRequests}. */
final class PeerRpc implements RaftServerRpc {
    private final RpcType type;
    private final PeerChannel channel;
    private final FirstPromise promise;
    private final DirectorySync sync;
    private final Duration timeout;

    /** @param timeout for a response */
    PeerRpc(RpcType type, PeerChannel channel, FirstPromise promise, DirectorySync sync, Duration timeout) {
        this.type = type;
        this.channel = channel;
        this.promise = promise;
        this.sync = sync;
        this.timeout = timeout;
    }

    /** Parses a response. */
    private interface Parser<T> {
        T parse(ByteBuffer response) throws IOException;
    }

    @Override
    public RequestVoteReplyProto requestVote(RequestVoteRequestProto request) throws IOException {
        promise.give();
        if (!request.getPreVote()) {
            sync.afterVote();
        }
        RequestVoteReplyProto reply = wait(send(
                request.getServerRequest(), PeerMessage.Kind.VOTE, request, timeout, RequestVoteReplyProto::parseFrom));
        // The peer transport tells a removed member to stop. A shutdown of Ratis alone would look like a failure.
        return reply.toBuilder().setShouldShutdown(false).build();
    }

    @Override
    public StartLeaderElectionReplyProto startLeaderElection(StartLeaderElectionRequestProto request)
            throws IOException {
        return wait(send(
                request.getServerRequest(),
                PeerMessage.Kind.CAMPAIGN,
                request,
                timeout,
                StartLeaderElectionReplyProto::parseFrom));
    }

    CompletableFuture<AppendEntriesReplyProto> append(AppendEntriesRequestProto request, Duration timeout) {
        return send(
                request.getServerRequest(),
                PeerMessage.Kind.APPEND,
                request,
                timeout,
                AppendEntriesReplyProto::parseFrom);
    }

    private <T> CompletableFuture<T> send(
            RaftRpcRequestProto header,
            PeerMessage.Kind kind,
            MessageLite request,
            Duration timeout,
            Parser<T> parser) {
        PeerTarget to = new PeerTarget.Known(Configuration.memberId(RaftPeerId.valueOf(header.getReplyId())));
        CompletableFuture<T> response = new CompletableFuture<>();
        channel.call(to, PeerMessage.encode(kind, request), timeout).whenComplete((bytes, failure) -> {
            if (failure != null) {
                response.completeExceptionally(failure);
                return;
            }
            try {
                // A response can make Ratis store a new term.
                if (!sync.isDirectoryInPlace()) {
                    throw new IOException("the member is stopping");
                }
                response.complete(parser.parse(bytes.toByteBuffer()));
            } catch (IOException | RuntimeException unreadable) {
                response.completeExceptionally(unreadable);
            }
        });
        return response;
    }

    private static <T> T wait(CompletableFuture<T> response) throws IOException {
        try {
            return response.get();
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("the member is stopping");
        } catch (ExecutionException failure) {
            throw new IOException(
                    failure.getCause() instanceof PeerCallException lost ? lost.getMessage() : failure.toString(),
                    failure.getCause());
        }
    }

    /** Entries are sent by {@link Appender}. */
    @Override
    public AppendEntriesReplyProto appendEntries(AppendEntriesRequestProto request) throws IOException {
        return wait(append(request, timeout));
    }

    /** Snapshots are sent by {@link SnapshotSender}. */
    @Override
    public InstallSnapshotReplyProto installSnapshot(InstallSnapshotRequestProto request) {
        throw new UnsupportedOperationException("snapshots are not sent by Ratis");
    }

    @Override
    public RpcType getRpcType() {
        return type;
    }

    /** Ratis uses the address only in its own descriptions of members. */
    @Override
    @SuppressWarnings("NullAway")
    public InetSocketAddress getInetSocketAddress() {
        return null;
    }

    /** Does nothing: {@link RatisMember} passes the members to the transport. */
    @Override
    public void addRaftPeers(Collection<RaftPeer> peers) {}

    /** Does nothing: the transport reconnects by itself. */
    @Override
    public void handleException(RaftPeerId to, Exception failure, boolean reconnect) {}

    @Override
    public void start() {}

    @Override
    public void close() {}
}
