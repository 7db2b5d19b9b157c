package io.kvorum.ctl.cluster;

import io.kvorum.api.etcdserverpb.AlarmMember;
import io.kvorum.api.etcdserverpb.StatusRequest;
import io.kvorum.api.etcdserverpb.StatusResponse;
import io.kvorum.cli.Failure;
import io.kvorum.cli.Output;
import io.kvorum.ctl.session.Session;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** Reports what {@code alarm disarm} has not achieved. The response has no room for a reason, so that comes from the member's status. */
final class RemainingAlarms {
    private RemainingAlarms() {}

    /**
     * Warns about problems that persist.
     *
     * @param active the alarms after disarming
     * @throws Failure if there are any
     */
    static void report(Session session, List<AlarmMember> active, Output error) {
        List<String> causes = causes(session);
        if (active.isEmpty()) {
            causes.forEach(cause -> error.line("Warning: disarming does not solve this: " + cause));
            return;
        }
        String alarms = active.stream()
                .map(alarm -> alarm.getAlarm() + " of member " + Long.toHexString(alarm.getMemberID()))
                .collect(Collectors.joining(", "));
        String reason = causes.isEmpty() ? "see that member's log for the cause" : String.join("; ", causes);
        throw new Failure(Failure.ERROR, "an alarm is still active (" + alarms + "): " + reason);
    }

    private static List<String> causes(Session session) {
        StatusResponse status;
        try {
            status = session.ask(
                    "etcdserverpb.Maintenance/Status", StatusRequest.getDefaultInstance(), StatusResponse.parser());
        } catch (Failure unavailable) {
            return List.of(); // the outcome is known without it
        }
        List<String> causes = new ArrayList<>(status.getErrorsList());
        causes.removeIf(error -> error.startsWith("memberID:")); // the alarms themselves
        if (status.getDbSizeQuota() > 0 && status.getDbSizeInUse() >= status.getDbSizeQuota()) {
            causes.add("the data (" + status.getDbSizeInUse() + " bytes) exceeds --quota-backend-bytes ("
                    + status.getDbSizeQuota()
                    + "), so a write raises NOSPACE again; delete keys and run \"compaction\"");
        }
        return causes;
    }
}
