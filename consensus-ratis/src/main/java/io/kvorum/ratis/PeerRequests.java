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

/** What other members ask. Ratis may wait for the disk or for its locks, so it is asked on a lane and not on threads of the transport. */
final class PeerRequests implements PeerReceiver {
    static final String CHANNEL = "ratis";

    private final Lane lane;
    private final FirstPromise promise;
    private final DirectorySync sync;
    private final Supplier<Optional<RatisNode>> node;
    private final Proposals proposals;
    private final Reads reads;
    private final SnapshotReceiver snapshots;
    private final Metrics.Counter refused;

    PeerRequests(
            Lane lane,
            FirstPromise promise,
            DirectorySync sync,
            Supplier<Optional<RatisNode>> node,
            Proposals proposals,
            Reads reads,
            SnapshotReceiver snapshots,
            Metrics metrics) {
        this.lane = lane;
        this.promise = promise;
        this.sync = sync;
        this.node = node;
        this.proposals = proposals;
        this.reads = reads;
        this.snapshots = snapshots;
        this.refused =
                metrics.counter("kvorum_ratis_requests_refused_total", "Requests of other members that made no sense.");
    }

    @Override
    public void onMessage(MemberId from, Bytes message) {
        refused.increment();
    }

    @Override
    public CompletionStage<SnapshotSink> onSnapshot(MemberId from, Bytes head) {
        try {
            return snapshots.begin(SnapshotHead.decode(head));
        } catch (IllegalArgumentException unreadable) {
            refused.increment();
            return CompletableFuture.failedFuture(unreadable);
        }
    }

    @Override
    public CompletionStage<Bytes> onCall(Optional<MemberId> from, Bytes request) {
        CompletableFuture<Bytes> answer = new CompletableFuture<>();
        if (from.isEmpty()
                || !lane.offer(() -> {
                    try {
                        answer(from.get(), request).whenComplete((bytes, failure) -> {
                            if (failure == null) {
                                answer.complete(bytes);
                            } else {
                                answer.completeExceptionally(failure);
                            }
                        });
                    } catch (IOException | RuntimeException failure) {
                        refused.increment();
                        answer.completeExceptionally(failure);
                    }
                })) {
            answer.completeExceptionally(new IllegalStateException("this member has too much to do"));
        }
        return answer;
    }

    private CompletableFuture<Bytes> answer(MemberId from, Bytes request) throws IOException {
        ByteBuffer content = PeerMessage.content(request.isEmpty() ? Bytes.wrap(new byte[] {-1}) : request);
        RatisNode running = node.get().orElseThrow(() -> new IOException("this member starts or stops"));
        try {
            return switch (PeerMessage.kind(request)) {
                case VOTE -> vote(from, running, RequestVoteRequestProto.parseFrom(content));
                case APPEND -> append(from, running, AppendEntriesRequestProto.parseFrom(content));
                case CAMPAIGN -> campaign(from, running, StartLeaderElectionRequestProto.parseFrom(content));
                case PROPOSE -> proposals.takeOver(from, content);
                case READ -> reads.askHere(running).thenApply(Reads::encode);
                case INSTALL -> snapshots.install(content.getLong()).thenApply(done -> Bytes.EMPTY);
            };
        } catch (BufferUnderflowException tooShort) {
            throw new IllegalArgumentException("a request that ends too early", tooShort);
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

    /** The transport knows who asks; Ratis believes what the request says. */
    private static void require(MemberId from, RaftRpcRequestProto header) {
        if (!RaftPeerId.valueOf(header.getRequestorId()).equals(Configuration.peerId(from))) {
            throw new IllegalArgumentException("a request in the name of another member");
        }
    }

    private static Bytes encode(MessageLite answer) {
        return Bytes.wrap(answer.toByteArray());
    }
}
