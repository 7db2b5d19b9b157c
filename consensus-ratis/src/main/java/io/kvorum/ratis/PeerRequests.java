package io.kvorum.ratis;

import io.kvorum.spi.Bytes;
import io.kvorum.spi.MemberId;
import io.kvorum.spi.consensus.SnapshotSink;
import io.kvorum.spi.peer.PeerReceiver;
import io.kvorum.spi.runtime.Lane;
import io.kvorum.spi.runtime.Metrics;
import java.io.IOException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionRequestProto;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.thirdparty.com.google.protobuf.MessageLite;

/** Handles requests from other members. Ratis may block on the disk or on its locks, so it is called on a lane, not on a transport thread. */
final class PeerRequests implements PeerReceiver {
    static final String CHANNEL = "ratis";

    private final Lane lane;
    private final FirstPromise promise;
    private final DirectorySync sync;
    private final Supplier<Optional<RatisNode>> node;
    private final Proposals proposals;
    private final ReadIndexRequests reads;
    private final SnapshotReceiver snapshots;
    private final Metrics.Counter refused;

    PeerRequests(
            Lane lane,
            FirstPromise promise,
            DirectorySync sync,
            Supplier<Optional<RatisNode>> node,
            Proposals proposals,
            ReadIndexRequests reads,
            SnapshotReceiver snapshots,
            Metrics metrics) {
        this.lane = lane;
        this.promise = promise;
        this.sync = sync;
        this.node = node;
        this.proposals = proposals;
        this.reads = reads;
        this.snapshots = snapshots;
        this.refused = metrics.counter(
                "kvorum_ratis_requests_refused_total",
                "Requests from other members that were rejected as invalid or could not be handled.");
    }

    @Override
    public void onMessage(MemberId from, Bytes message) {
        refused.increment();
    }

    @Override
    public CompletionStage<SnapshotSink> onSnapshot(MemberId from, Bytes head) {
        try {
            return snapshots.begin(SnapshotHeader.decode(head));
        } catch (IllegalArgumentException unreadable) {
            refused.increment();
            return CompletableFuture.failedFuture(unreadable);
        }
    }

    @Override
    public CompletionStage<Bytes> onCall(Optional<MemberId> from, Bytes request) {
        CompletableFuture<Bytes> response = new CompletableFuture<>();
        if (from.isEmpty()
                || !lane.offer(() -> {
                    try {
                        handle(from.get(), request).whenComplete((bytes, failure) -> {
                            if (failure == null) {
                                response.complete(bytes);
                            } else {
                                response.completeExceptionally(failure);
                            }
                        });
                    } catch (IOException | RuntimeException failure) {
                        refused.increment();
                        response.completeExceptionally(failure);
                    }
                })) {
            response.completeExceptionally(new IllegalStateException("this member is overloaded"));
        }
        return response;
    }

    private CompletableFuture<Bytes> handle(MemberId from, Bytes request) throws IOException {
        ByteBuffer content = PeerMessage.content(request.isEmpty() ? Bytes.wrap(new byte[] {-1}) : request);
        RatisNode running = node.get().orElseThrow(() -> new IOException("this member is starting or stopping"));
        try {
            return switch (PeerMessage.kind(request)) {
                case VOTE -> vote(from, running, RequestVoteRequestProto.parseFrom(content));
                case APPEND -> append(from, running, AppendEntriesRequestProto.parseFrom(content));
                case CAMPAIGN -> campaign(from, running, StartLeaderElectionRequestProto.parseFrom(content));
                case PROPOSE -> proposals.acceptForwarded(from, content);
                case READ -> reads.readAsLeader(running).thenApply(ReadIndexRequests::encode);
                case INSTALL -> snapshots.install(content.getLong()).thenApply(done -> Bytes.EMPTY);
            };
        } catch (BufferUnderflowException tooShort) {
            throw new IllegalArgumentException("truncated request", tooShort);
        }
    }

    private CompletableFuture<Bytes> vote(MemberId from, RatisNode running, RequestVoteRequestProto request)
            throws IOException {
        require(from, request.getServerRequest());
        promise.give();
        RequestVoteReplyProto reply = running.server().requestVote(request);
        if (!request.getPreVote() && reply.getServerReply().getSuccess()) {
            sync.afterVote();
        }
        return CompletableFuture.completedFuture(encode(reply));
    }

    private CompletableFuture<Bytes> append(MemberId from, RatisNode running, AppendEntriesRequestProto request)
            throws IOException {
        require(from, request.getServerRequest());
        promise.give();
        return running.append(request).thenApply(reply -> {
            sync.afterTerm(request.getLeaderTerm());
            return encode(reply);
        });
    }

    private static CompletableFuture<Bytes> campaign(
            MemberId from, RatisNode running, StartLeaderElectionRequestProto request) throws IOException {
        require(from, request.getServerRequest());
        return CompletableFuture.completedFuture(encode(running.server().startLeaderElection(request)));
    }

    /** The transport has identified the sender; Ratis trusts the id in the request. */
    private static void require(MemberId from, RaftRpcRequestProto header) {
        if (!RaftPeerId.valueOf(header.getRequestorId()).equals(Configuration.peerId(from))) {
            throw new IllegalArgumentException("the request names another member as its sender");
        }
    }

    private static Bytes encode(MessageLite response) {
        return Bytes.wrap(response.toByteArray());
    }
}
