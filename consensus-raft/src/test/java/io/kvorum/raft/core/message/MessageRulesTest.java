package io.kvorum.raft.core.message;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kvorum.replication.log.LogEntry;
import io.kvorum.replication.log.TermRuns;
import io.kvorum.replication.membership.MembershipRecord;
import io.kvorum.replication.message.ForwardedCommand;
import io.kvorum.replication.message.ForwardingRefusal;
import io.kvorum.replication.message.ImplausibleMessageException;
import io.kvorum.replication.message.MessageChecks;
import io.kvorum.replication.message.PeerMessage;
import io.kvorum.spi.Bytes;
import io.kvorum.spi.MemberId;
import io.kvorum.spi.consensus.Member;
import io.kvorum.spi.consensus.Membership;
import io.kvorum.spi.consensus.SnapshotMeta;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Each field of each message has its bounds. */
final class MessageRulesTest {
    private static final MemberId SENDER = new MemberId(2);
    private static final long BEYOND = MessageChecks.NUMBER_MAX + 1;
    private static final CommitPoint COMMITTED = new CommitPoint(5, 2);
    private static final Membership MEMBERS = new Membership(List.of(voter(1), voter(2)), List.of(new MemberId(3)));

    private static Member voter(long id) {
        return new Member(new MemberId(id), List.of("http://n" + id + ":2380"), false);
    }

    private static LogEntry entry(long term) {
        return new LogEntry(6, term, LogEntry.Kind.COMMAND, Bytes.utf8("command"));
    }

    private static LogEntry entry(Membership members) {
        return new LogEntry(6, 3, LogEntry.Kind.MEMBERSHIP, new MembershipRecord(members, Bytes.EMPTY).encode());
    }

    private static PeerMessage append(LogEntry... entries) {
        return new Message.AppendRequest(3, 5, 2, 5, List.of(entries));
    }

    private static PeerMessage offer(long index, long term, Membership members, long bytes) {
        return new PeerMessage.SnapshotOffer(3, new SnapshotMeta(index, term, members, bytes, -7));
    }

    @Test
    void whatMembersSendPasses() {
        Stream.of(
                        new Message.PreVoteRequest(3, 6, 2, COMMITTED),
                        new Message.PreVoteResponse(0, false, CommitPoint.NONE),
                        new Message.VoteRequest(3, 6, 2, true, COMMITTED),
                        new Message.VoteResponse(3, true, COMMITTED),
                        append(entry(2), entry(3), entry(MEMBERS)),
                        append(),
                        new Message.AppendAccepted(3, 6),
                        new Message.AppendRejected(3, 6, 4, TermRuns.UNKNOWN),
                        offer(5, 2, MEMBERS, 1000),
                        new Message.Heartbeat(3, 5, 17),
                        new Message.HeartbeatResponse(3, 17),
                        new PeerMessage.ReadIndexRequest(3, -1),
                        new PeerMessage.ReadIndexResponse(3, -1, 5),
                        new PeerMessage.ForwardedProposals(3, 9, 1, List.of(new ForwardedCommand(null, Bytes.EMPTY))),
                        new PeerMessage.ProposalsRefused(3, 9, 1, 1, ForwardingRefusal.OVERLOADED),
                        new Message.AcknowledgementsLost(3, 5),
                        new Message.TimeoutNow(3))
                .forEach(message -> assertThatCode(() -> MessageRules.check(SENDER, message))
                        .doesNotThrowAnyException());
    }

    static Stream<PeerMessage> impossible() {
        return Stream.of(
                new Message.TimeoutNow(-1),
                new Message.AcknowledgementsLost(3, 0),
                new Message.Heartbeat(Long.MAX_VALUE, 0, 1),
                new Message.PreVoteRequest(3, -1, 2, CommitPoint.NONE),
                new Message.PreVoteRequest(3, 6, 3, COMMITTED),
                new Message.VoteRequest(3, 4, 2, false, COMMITTED),
                new Message.VoteRequest(3, 6, -1, false, COMMITTED),
                new Message.VoteResponse(3, true, new CommitPoint(BEYOND, 2)),
                new Message.PreVoteResponse(3, true, new CommitPoint(5, 4)),
                new Message.AppendRequest(3, -1, 2, 5, List.of()),
                new Message.AppendRequest(3, 5, 4, 5, List.of()),
                new Message.AppendRequest(3, 5, 2, BEYOND, List.of()),
                append(entry(1)),
                append(entry(3), entry(2)),
                append(entry(4)),
                append(new LogEntry(6, 3, LogEntry.Kind.BLANK, Bytes.utf8("something"))),
                append(entry(Membership.EMPTY)),
                append(entry(new Membership(List.of(voter(1), voter(1)), List.of()))),
                append(entry(new Membership(List.of(voter(1), voter(3)), List.of(new MemberId(3))))),
                new Message.AppendAccepted(3, BEYOND),
                new Message.AppendRejected(3, -1, -1, 0),
                new Message.AppendRejected(3, 6, 7, 2),
                new Message.AppendRejected(3, 6, 5, 4),
                offer(0, 2, MEMBERS, 1000),
                offer(5, 4, MEMBERS, 1000),
                offer(5, 2, MEMBERS, -1),
                offer(5, 2, Membership.EMPTY, 1000),
                new Message.Heartbeat(3, -1, 17),
                new Message.HeartbeatResponse(3, BEYOND),
                new PeerMessage.ReadIndexResponse(3, -1, -1),
                new PeerMessage.ForwardedProposals(3, 9, 1, List.of()),
                new PeerMessage.ForwardedProposals(3, 9, BEYOND, List.of(new ForwardedCommand(null, Bytes.EMPTY))),
                new PeerMessage.ProposalsRefused(3, 9, 1, Integer.MAX_VALUE, ForwardingRefusal.OVERLOADED),
                new PeerMessage.ProposalsRefused(3, BEYOND, 1, 1, ForwardingRefusal.OVERLOADED));
    }

    @ParameterizedTest
    @MethodSource("impossible")
    void whatNoMemberSendsIsRefused(PeerMessage message) {
        assertThatThrownBy(() -> MessageRules.check(SENDER, message)).isInstanceOf(ImplausibleMessageException.class);
    }
}
