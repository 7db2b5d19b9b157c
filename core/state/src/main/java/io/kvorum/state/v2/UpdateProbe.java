package io.kvorum.state.v2;

import io.kvorum.api.v2.KeyAnswer;
import io.kvorum.api.v2.KeyError;
import io.kvorum.api.v2pb.Action;
import io.kvorum.api.v2pb.KeyWriteRequest;

/**
 * The form of an update without a value that a directory refuses. Every release executes it in the same way. It is marked with
 * {@code in_order}, which only affects a creation, so that the statistics count the client's update instead.
 */
public final class UpdateProbe {
    private UpdateProbe() {}

    /** A swap that always fails. Earlier releases also wrote probes that are a refresh with a value, which a file ignores. */
    public static KeyWriteRequest of(KeyWriteRequest update) {
        KeyWriteRequest.Builder probe = update.toBuilder().setInOrder(true);
        return probe.setAction(Action.COMPARE_AND_SWAP).setPreviousIndex(-1).build();
    }

    /** Counts any write. A probe that is followed by the update itself is left out. */
    static void count(KeyCounts counts, KeyWriteRequest write, KeyAnswer response) {
        Action action = write.getAction();
        if (!write.getInOrder() || (action != Action.UPDATE && action != Action.COMPARE_AND_SWAP)) {
            counts.add(action, response);
        } else if (!foundFile(response) && !foundDirectory(response)) {
            counts.add(Action.UPDATE, response);
        }
    }

    /** Whether the probe has found a file, and has left it unchanged. */
    public static boolean foundFile(KeyAnswer response) {
        return response instanceof KeyAnswer.Refusal refusal && refusal.error() == KeyError.COMPARE_FAILED;
    }

    public static boolean foundDirectory(KeyAnswer response) {
        return response instanceof KeyAnswer.Refusal refusal && refusal.error() == KeyError.NOT_A_FILE;
    }
}
