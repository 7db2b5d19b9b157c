package io.kvorum.spi.consensus;

import io.kvorum.spi.Experimental;
import io.kvorum.spi.MemberId;
import java.util.List;

/**
 * The failure detector's view of this member and its peers. It can be outdated or wrong, so safety must not depend on
 * it. Experimental until a third-party consensus plug-in uses it.
 *
 * @param logStalled whether the log has completed no sync for an election timeout, and for at least one second; see {@link LogProgress}
 * @param successors the other voters that are able to lead, best first: they are connected, are not stalled, and have space for their
 *     logs. The algorithm must still check that a successor's log is complete
 */
@Experimental
public record MemberCondition(boolean logStalled, List<MemberId> successors) {
    /** Applies until the server reports a condition. */
    public static final MemberCondition UNKNOWN = new MemberCondition(false, List.of());

    public MemberCondition {
        successors = List.copyOf(successors);
    }
}
