package io.kvorum.replication.outcome;

import io.kvorum.replication.log.LogFetch;
import io.kvorum.replication.message.Envelope;
import io.kvorum.replication.message.PeerMessage;
import io.kvorum.spi.MemberId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** What roles want done, collected until the next {@link Ready}. */
public final class Outbox {
    private List<Envelope> messages = new ArrayList<>();
    private List<Envelope> promises = new ArrayList<>();
    private List<ReadState> reads = new ArrayList<>();
    private List<Long> failedReads = new ArrayList<>();
    private List<RefusedForward> refused = new ArrayList<>();
    private List<LogFetch> fetches = new ArrayList<>();
    private List<MemberId> snapshotsFor = new ArrayList<>();

    private Optional<StepDown> stepDown = Optional.empty();

    /** Says why this member leads no more. */
    public void stepDown(StepDown reason) {
        stepDown = Optional.of(reason);
    }

    public Optional<StepDown> takeStepDown() {
        Optional<StepDown> taken = stepDown;
        stepDown = Optional.empty();
        return taken;
    }

    /** Sends what promises nothing about this member's log. */
    public void send(MemberId to, PeerMessage message) {
        messages.add(new Envelope(to, message));
    }

    /** Sends what may be said only when everything of this moment is durable. */
    public void promise(MemberId to, PeerMessage message) {
        promises.add(new Envelope(to, message));
    }

    /** Acknowledges; what was acknowledged to the same leader a moment ago and has not left yet is part of it. */
    public void accept(MemberId to, PeerMessage.Acknowledgement accepted) {
        Envelope last = promises.isEmpty() ? null : promises.get(promises.size() - 1);
        if (last != null
                && last.to().equals(to)
                && last.message() instanceof PeerMessage.Acknowledgement earlier
                && earlier.term() == accepted.term()) {
            if (accepted.matchIndex() > earlier.matchIndex()) {
                promises.set(promises.size() - 1, new Envelope(to, accepted));
            }
        } else {
            promise(to, accepted);
        }
    }

    public void answerRead(long requestId, long index) {
        reads.add(new ReadState(requestId, index));
    }

    public void failRead(long requestId) {
        failedReads.add(requestId);
    }

    public void refuseForward(RefusedForward refusal) {
        refused.add(refusal);
    }

    public void fetch(LogFetch fetch) {
        fetches.add(fetch);
    }

    public void wantSnapshot(MemberId follower) {
        snapshotsFor.add(follower);
    }

    public boolean hasUnpromised() {
        return !messages.isEmpty()
                || !reads.isEmpty()
                || !failedReads.isEmpty()
                || !refused.isEmpty()
                || !fetches.isEmpty()
                || !snapshotsFor.isEmpty();
    }

    public boolean hasPromises() {
        return !promises.isEmpty();
    }

    public List<Envelope> takePromises() {
        List<Envelope> taken = promises;
        promises = taken.isEmpty() ? taken : new ArrayList<>();
        return taken;
    }

    public List<Envelope> takeMessages() {
        List<Envelope> taken = messages;
        messages = taken.isEmpty() ? taken : new ArrayList<>();
        return taken;
    }

    public List<ReadState> takeReads() {
        List<ReadState> taken = reads;
        reads = taken.isEmpty() ? taken : new ArrayList<>();
        return taken;
    }

    public List<Long> takeFailedReads() {
        List<Long> taken = failedReads;
        failedReads = taken.isEmpty() ? taken : new ArrayList<>();
        return taken;
    }

    public List<RefusedForward> takeRefused() {
        List<RefusedForward> taken = refused;
        refused = taken.isEmpty() ? taken : new ArrayList<>();
        return taken;
    }

    public List<LogFetch> takeFetches() {
        List<LogFetch> taken = fetches;
        fetches = taken.isEmpty() ? taken : new ArrayList<>();
        return taken;
    }

    public List<MemberId> takeSnapshotsFor() {
        List<MemberId> taken = snapshotsFor;
        snapshotsFor = taken.isEmpty() ? taken : new ArrayList<>();
        return taken;
    }
}
