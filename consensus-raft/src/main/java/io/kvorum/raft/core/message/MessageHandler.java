package io.kvorum.raft.core.message;

import io.kvorum.replication.message.PeerMessage;
import io.kvorum.spi.MemberId;

/** One method per kind of message, so that a kind nobody handles does not compile. */
public interface MessageHandler {
    /** Calls the method for the message's kind. */
    default void handle(MemberId from, PeerMessage message) {
        if (message instanceof Message own) {
            own.deliver(from, this);
        } else if (message instanceof PeerMessage.ForwardedProposals proposals) {
            onForwardedProposals(from, proposals);
        } else if (message instanceof PeerMessage.ProposalsRefused refusal) {
            onProposalsRefused(from, refusal);
        } else if (message instanceof PeerMessage.ReadIndexRequest request) {
            onReadIndexRequest(from, request);
        } else if (message instanceof PeerMessage.ReadIndexResponse response) {
            onReadIndexResponse(from, response);
        } else if (message instanceof PeerMessage.SnapshotOffer offer) {
            onSnapshotOffer(from, offer);
        } else {
            throw new IllegalArgumentException("not a Raft message: " + message);
        }
    }

    void onPreVoteRequest(MemberId from, Message.PreVoteRequest request);

    void onPreVoteResponse(MemberId from, Message.PreVoteResponse response);

    void onVoteRequest(MemberId from, Message.VoteRequest request);

    void onVoteResponse(MemberId from, Message.VoteResponse response);

    void onAppendRequest(MemberId from, Message.AppendRequest request);

    void onAppendAccepted(MemberId from, Message.AppendAccepted response);

    void onAppendRejected(MemberId from, Message.AppendRejected response);

    void onSnapshotOffer(MemberId from, PeerMessage.SnapshotOffer offer);

    void onHeartbeat(MemberId from, Message.Heartbeat heartbeat);

    void onHeartbeatResponse(MemberId from, Message.HeartbeatResponse response);

    void onReadIndexRequest(MemberId from, PeerMessage.ReadIndexRequest request);

    void onReadIndexResponse(MemberId from, PeerMessage.ReadIndexResponse response);

    void onForwardedProposals(MemberId from, PeerMessage.ForwardedProposals proposals);

    void onProposalsRefused(MemberId from, PeerMessage.ProposalsRefused refusal);

    void onAcknowledgementsLost(MemberId from, Message.AcknowledgementsLost loss);

    void onTimeoutNow(MemberId from, Message.TimeoutNow request);
}
