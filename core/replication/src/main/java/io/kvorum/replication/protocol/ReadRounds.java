package io.kvorum.replication.protocol;

import io.kvorum.replication.message.PeerMessage;
import io.kvorum.spi.MemberId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Read requests at a leader. A request may be answered with the commit index once a quorum has answered a round of
 * heartbeats that began after the request came: only then is it certain that nobody led a later term at that time. One
 * round is in flight for requests; whoever comes meanwhile waits for the next one. No clock is involved, so a leader that
 * was paused answers nothing it should not.
 */
public final class ReadRounds {
    /** More than the followers of a cluster ask at once; what comes beyond is dropped, and they ask again. */
    private static final int FOREIGN_MAX = 1_024;

    private record Request(Optional<MemberId> origin, long requestId) {}

    private final Replica member;
    private List<Request> waiting = new ArrayList<>();
    private List<Request> inFlight = List.of();
    private long index;
    private long round;

    public ReadRounds(Replica member) {
        this.member = member;
    }

    public void add(Optional<MemberId> origin, long requestId) {
        Request request = new Request(origin, requestId);
        // Followers repeat their requests.
        if (origin.isEmpty() || waiting.size() < FOREIGN_MAX && !waiting.contains(request)) {
            waiting.add(request);
        }
    }

    /** Whether a round should begin now. */
    public boolean wantsRound() {
        return !waiting.isEmpty() && inFlight.isEmpty();
    }

    public void begin(long newRound, long commitIndex) {
        inFlight = waiting;
        waiting = new ArrayList<>();
        round = newRound;
        index = commitIndex;
    }

    /** A quorum has answered this round. */
    public void confirmed(long confirmedRound) {
        if (!inFlight.isEmpty() && confirmedRound >= round) {
            inFlight.forEach(request -> answer(request, index));
            inFlight = List.of();
        }
    }

    /** Answers everybody at once, where this member alone is the quorum. */
    public void answerAll(long commitIndex) {
        waiting.forEach(request -> answer(request, commitIndex));
        waiting = new ArrayList<>();
    }

    private void answer(Request request, long readIndex) {
        if (request.origin().isEmpty()) {
            member.outbox().answerRead(request.requestId(), readIndex);
        } else {
            member.outbox()
                    .send(
                            request.origin().get(),
                            new PeerMessage.ReadIndexResponse(member.term(), request.requestId(), readIndex));
        }
    }

    /** This member leads no more: own requests fail, others ask again elsewhere. */
    public void abandon() {
        List<Request> all = new ArrayList<>(inFlight);
        all.addAll(waiting);
        for (Request request : all) {
            if (request.origin().isEmpty()) {
                member.outbox().failRead(request.requestId());
            }
        }
        waiting = new ArrayList<>();
        inFlight = List.of();
    }
}
