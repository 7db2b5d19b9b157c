package io.kvorum.raft;

import static org.assertj.core.api.Assertions.assertThat;

import io.kvorum.raft.core.message.Message;
import io.kvorum.replication.driver.status.ReplicationMeters;
import io.kvorum.replication.log.LogEntry;
import io.kvorum.replication.message.PeerMessage;
import io.kvorum.spi.Bytes;
import io.kvorum.spi.MemberId;
import io.kvorum.spi.consensus.ReplicationStatistics;
import io.kvorum.spi.consensus.ReplicationStatistics.Answers;
import io.kvorum.spi.consensus.ReplicationStatistics.Traffic;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What is told of the traffic between a leader and its followers. */
class ReplicationMetersTest {
    private static final long SECOND = 1_000_000_000;
    private static final MemberId A = new MemberId(1);
    private static final MemberId B = new MemberId(2);
    private static final PeerMessage REQUEST = new Message.AppendRequest(1, 0, 0, 0, List.of());
    private static final PeerMessage ENTRIES =
            new Message.AppendRequest(1, 0, 0, 0, List.of(new LogEntry(1, 1, LogEntry.Kind.COMMAND, Bytes.EMPTY)));
    private static final PeerMessage ANSWER = new Message.AppendAccepted(1, 0);

    private final ReplicationMeters meters = new ReplicationMeters();

    private ReplicationStatistics at(long now) {
        meters.publish(List.of(A, B), id -> id.equals(A), now);
        return meters.view();
    }

    @Test
    void ratesAreThoseOfTheLastFullSecond() {
        for (int i = 0; i < 5; i++) {
            meters.received(A, REQUEST, SECOND + i);
        }
        assertThat(at(SECOND + 10).received()).isEqualTo(new Traffic(5, 0, 0));
        assertThat(at(2 * SECOND).received()).isEqualTo(new Traffic(5, 5, 0));
        assertThat(at(3 * SECOND).received()).isEqualTo(new Traffic(5, 0, 0));
        meters.received(A, REQUEST, 3 * SECOND);
        assertThat(at(5 * SECOND).received()).isEqualTo(new Traffic(6, 0, 0));
    }

    @Test
    void theFirstOfSeveralRequestsIsMeasured() {
        meters.sent(A, ENTRIES, 100);
        meters.sent(A, ENTRIES, 200);
        meters.received(A, ANSWER, 300);
        meters.received(A, ANSWER, 400);
        meters.sent(A, ENTRIES, 500);
        meters.received(A, ANSWER, 900);
        assertThat(at(1_000).followers()).containsEntry(A, new Answers(2, 0, 400, 300, 100, 200, 400));
        assertThat(at(1_000).sent().requests()).isEqualTo(3);
    }

    @Test
    void whatIsSentWithoutConnectionFails() {
        meters.sent(B, ENTRIES, 100);
        assertThat(at(1_000).followers()).containsEntry(B, new Answers(0, 1, 0, 0, 0, 0, 0));
        assertThat(at(2_000).followers().get(B).failures()).isOne();
    }

    @Test
    void whoIsNoFollowerAnyMoreIsForgotten() {
        meters.sent(A, ENTRIES, 100);
        meters.publish(List.of(), id -> true, 200);
        assertThat(meters.view().followers()).isEmpty();
        meters.received(A, ANSWER, 300);
    }

    @Test
    void theTimeAfterANoticeOfACommitIsNoLatency() {
        meters.sent(A, REQUEST, 100);
        meters.sent(A, ENTRIES, 500);
        meters.received(A, ANSWER, 600);
        assertThat(at(1_000).followers()).containsEntry(A, new Answers(1, 0, 100, 100, 0, 100, 100));
    }
}
