package io.kvorum.client;

import io.kvorum.api.error.Retry;
import io.kvorum.client.error.EtcdException;
import io.kvorum.client.http2.Deadline;
import java.net.SocketTimeoutException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The failed attempts of one call, or of opening one stream. A round has as many attempts as there are members, without pauses. Another
 * round follows if the call would have been retried at any one of those members alone.
 */
final class Attempts {
    private static final long FIRST_PAUSE = TimeUnit.MILLISECONDS.toNanos(50);

    private final Calls calls;
    private final boolean persistent;
    private final Set<Member> refusing = new HashSet<>();
    private final Set<Member> triedInRound = new HashSet<>();
    private List<Member> round;
    private int failures;
    private boolean worthAnotherRound;
    private @Nullable EtcdException tlsFailure;
    private @Nullable EtcdException connectFailure;

    Attempts(Calls calls, boolean persistent) {
        this.calls = calls;
        this.persistent = persistent;
        round = calls.usableMembers();
    }

    /** The members of this round. The client may follow a change of the cluster meanwhile. */
    List<Member> members() {
        return round;
    }

    /** Whether the next attempt may use this member. That is true of at least one. */
    boolean allows(Member member) {
        return persistent ? !refusing.contains(member) : isUntried(member);
    }

    boolean isUntried(Member member) {
        return !refusing.contains(member) && !triedInRound.contains(member);
    }

    /** The number of other members that this round can still try. */
    int untriedBesides(Member member) {
        return round.size() - refusing.size() - triedInRound.size() - (isUntried(member) ? 1 : 0);
    }

    /** Records a failure that is retryable, and returns whether to try again. Backs off at the end of a round. */
    boolean retryAfter(Member member, EtcdException failure, Deadline deadline) {
        long backoff = backoffAfter(member, failure, deadline);
        return backoff == 0 || backoff > 0 && calls.members.pause(backoff);
    }

    /** Like {@link #retryAfter}, but returns the nanoseconds to back off, or -1 if no attempt follows. */
    long backoffAfter(Member member, EtcdException failure, Deadline deadline) {
        int members = round.size();
        failures++;
        if (Remedy.isRejectedHandshake(failure)) {
            tlsFailure = failure;
        }
        boolean cutShort = deadline.passed() && failure.getCause() instanceof SocketTimeoutException;
        if (persistent && !cutShort && Remedy.of(failure) == Remedy.UNREACHED) {
            connectFailure = failure;
        }
        if (Remedy.of(failure).isRefusal()) {
            refusing.add(member);
            triedInRound.remove(member);
        } else {
            triedInRound.add(member);
            worthAnotherRound |= Remedy.isWorthAnotherRound(failure, persistent);
        }
        if (refusing.size() >= members || deadline.passed()) {
            // The caller of a stream may try again after the failure.
            refusing.clear();
            nextRound();
            return -1;
        }
        if (failures % members != 0 && triedInRound.size() + refusing.size() < members) {
            return 0;
        }
        boolean again = worthAnotherRound;
        worthAnotherRound = false;
        nextRound();
        failures += Math.floorMod(-failures, members);
        long pause = FIRST_PAUSE << Math.min(4, failures / members - 1);
        return again && deadline.left() > pause ? jittered(pause) : -1;
    }

    private void nextRound() {
        triedInRound.clear();
        if (!round.equals(calls.usableMembers())) {
            round = calls.usableMembers();
            refusing.clear();
        }
    }

    /** Shortens a pause at random, so that clients which failed together do not retry together. */
    static long jittered(long nanos) {
        return nanos - ThreadLocalRandom.current().nextLong(nanos / 3 + 1);
    }

    /**
     * A wrong certificate says more than that another endpoint is unreachable. And the last attempt of a persistent call may time out only
     * because little time was left for it.
     */
    EtcdException failureToReport(EtcdException last) {
        EtcdException earlier = tlsFailure != null ? tlsFailure : connectFailure;
        return earlier != null && last.code().isEmpty() && last.retry() == Retry.SAFE ? earlier : last;
    }
}
