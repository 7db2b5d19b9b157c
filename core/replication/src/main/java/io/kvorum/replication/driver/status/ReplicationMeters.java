package io.kvorum.replication.driver.status;

import io.kvorum.replication.message.PeerMessage;
import io.kvorum.spi.MemberId;
import io.kvorum.spi.consensus.ReplicationStatistics;
import io.kvorum.spi.consensus.ReplicationStatistics.Answers;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;

/** Measures what goes to and fro between a leader and its followers. The protocol lane's, but for {@link #view}. */
public final class ReplicationMeters {
    private final TrafficMeter received = new TrafficMeter();
    private final TrafficMeter sent = new TrafficMeter();
    private final TreeMap<MemberId, AnswerMeter> followers = new TreeMap<>();
    private volatile ReplicationStatistics view = ReplicationStatistics.NONE;

    /** @param now monotonic time in nanoseconds */
    public void sent(MemberId to, PeerMessage message, long now) {
        if (message instanceof PeerMessage.WithEntries request) {
            sent.add(request.entries(), now);
            AnswerMeter follower = followers.computeIfAbsent(to, id -> new AnswerMeter());
            // A request without entries may be a notice of a commit, which gets no answer.
            if (!request.entries().isEmpty()) {
                follower.asked(now);
            }
        }
    }

    /** @param now monotonic time in nanoseconds */
    public void received(MemberId from, PeerMessage message, long now) {
        if (message instanceof PeerMessage.WithEntries request) {
            received.add(request.entries(), now);
        } else if (message instanceof PeerMessage.EntriesResponse) {
            AnswerMeter follower = followers.get(from);
            if (follower != null) {
                follower.answered(now);
            }
        }
    }

    /**
     * Shows the present numbers to other threads.
     *
     * @param present the followers, if this member leads; else nobody
     * @param connected whether there is a connection to one
     */
    public void publish(Collection<MemberId> present, Predicate<MemberId> connected, long now) {
        followers.keySet().retainAll(present);
        followers.forEach((id, meter) -> {
            if (!connected.test(id)) {
                meter.disconnected();
            }
        });
        Map<MemberId, Answers> answers = new HashMap<>();
        followers.forEach((id, meter) -> answers.put(id, meter.toAnswers()));
        view = new ReplicationStatistics(received.at(now), sent.at(now), answers);
    }

    /** As of the last heartbeat interval. Any thread. */
    public ReplicationStatistics view() {
        return view;
    }
}
