package io.kvorum.ctl.top;

import io.kvorum.api.kvorumpb.ClusterHealthResponse;
import io.kvorum.api.kvorumpb.MemberHealth;
import io.kvorum.api.kvorumpb.SnapshotTransfer;
import io.kvorum.cli.text.Sizes;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** The state that the cluster reports, as text. */
final class HealthText {
    private HealthText() {}

    /** A state or a condition in lower case, such as {@code no quorum}. */
    static String name(Enum<?> value) {
        return value.name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }

    /** The state with its summary, then a line for each member that is catching up. */
    static List<String> lines(ClusterHealthResponse health) {
        List<String> lines = new ArrayList<>();
        lines.add(name(health.getState()).toUpperCase(Locale.ROOT) + ": " + health.getSummary());
        for (MemberHealth one : health.getMembersList()) {
            String name = one.getMember().getName().isEmpty()
                    ? Long.toHexString(one.getMember().getID())
                    : one.getMember().getName();
            if (one.hasSnapshot()) {
                lines.add(name + ": " + progress(one.getSnapshot()));
            } else if (one.getEntriesBehind() > 0) {
                lines.add(name + ": " + one.getEntriesBehind() + " entries behind");
            }
        }
        return lines;
    }

    private static String progress(SnapshotTransfer transfer) {
        if (transfer.getTotalBytes() == 0) {
            return "the leader is preparing a snapshot";
        }
        long left = transfer.getSecondsLeft();
        return Sizes.text(transfer.getBytes()) + " of " + Sizes.text(transfer.getTotalBytes())
                + (left == 0
                        ? ""
                        : ", about " + (left < 120 ? left + " s" : Math.round(left / 60.0) + " min") + " left");
    }
}
