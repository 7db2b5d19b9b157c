package io.kvorum.engine.admission;

import io.kvorum.api.etcdserverpb.AlarmMember;
import io.kvorum.api.etcdserverpb.AlarmType;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Logs when the NOSPACE alarm of any member begins or ends, and at startup if one is active. Not thread-safe. */
final class SpaceAlarmLog {
    private static final Logger LOG = LoggerFactory.getLogger(SpaceAlarmLog.class);

    private List<AlarmMember> known = List.of();

    void update(List<AlarmMember> active) {
        if (active.equals(known)) {
            return;
        }
        for (String member : onlyIn(active, known)) {
            LOG.warn(
                    "the NOSPACE alarm of member {} is active, so writes other than deletions and compactions are rejected."
                            + " Unless that member has logged that its disk is nearly full, the data has reached"
                            + " --quota-backend-bytes: delete keys and compact the history, or raise the quota. Then run"
                            + " \"kvorumctl alarm disarm\". With --auto-reclaim, the members compact and disarm by themselves",
                    member);
        }
        for (String member : onlyIn(known, active)) {
            LOG.info("the NOSPACE alarm of member {} has ended", member);
        }
        known = active;
    }

    /** The hexadecimal IDs of the members whose NOSPACE alarm is in the first list but not in the second. */
    private static List<String> onlyIn(List<AlarmMember> alarms, List<AlarmMember> others) {
        return alarms.stream()
                .filter(alarm -> alarm.getAlarm() == AlarmType.NOSPACE && !others.contains(alarm))
                .map(alarm -> Long.toHexString(alarm.getMemberID()))
                .toList();
    }
}
