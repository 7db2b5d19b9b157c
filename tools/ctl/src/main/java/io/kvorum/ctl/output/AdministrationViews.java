package io.kvorum.ctl.output;

import io.kvorum.api.etcdserverpb.AlarmMember;
import io.kvorum.api.etcdserverpb.AlarmResponse;
import io.kvorum.api.etcdserverpb.DowngradeResponse;
import io.kvorum.api.etcdserverpb.MoveLeaderResponse;
import io.kvorum.cli.Output;
import io.kvorum.cli.output.Fields;
import io.kvorum.cli.output.Json;
import io.kvorum.cli.output.View;

/** The output of {@code alarm}, {@code move-leader} and {@code downgrade} (T250, T260, T347–T350). */
public final class AdministrationViews {
    private AdministrationViews() {}

    /** The active alarms, or those that were disarmed. */
    public static View alarms(AlarmResponse response) {
        return new ResponseView<>(response) {
            @Override
            protected void simple(Output out, boolean hex) {
                for (AlarmMember alarm : response.getAlarmsList()) {
                    out.line("memberID:" + Long.toUnsignedString(alarm.getMemberID()) + "  alarm:" + alarm.getAlarm());
                }
            }

            @Override
            protected void json(Json json) {
                json.begin('{').header(response.hasHeader(), response.getHeader());
                if (response.getAlarmsCount() > 0) {
                    json.begin("alarms", '[');
                    for (AlarmMember alarm : response.getAlarmsList()) {
                        json.begin('{')
                                .unsigned("memberID", alarm.getMemberID())
                                .number("alarm", alarm.getAlarmValue())
                                .end('}');
                    }
                    json.end(']');
                }
                json.end('}');
            }

            @Override
            protected boolean fields(Fields fields) {
                fields.header(response.getHeader());
                for (AlarmMember alarm : response.getAlarmsList()) {
                    fields.id("MemberID", alarm.getMemberID())
                            .line("AlarmType", alarm.getAlarm().name())
                            .blank();
                }
                return true;
            }
        };
    }

    /** The result of a leadership transfer. */
    public static View leaderMoved(long from, long to, MoveLeaderResponse response) {
        return new ResponseView<>(response) {
            @Override
            protected void simple(Output out, boolean hex) {
                out.line("Leadership transferred from " + Long.toHexString(from) + " to " + Long.toHexString(to));
            }

            @Override
            protected void json(Json json) {
                json.begin('{')
                        .header(response.hasHeader(), response.getHeader())
                        .end('}');
            }
        };
    }

    /** The result of validating, enabling or cancelling a downgrade. */
    public static View downgrade(String action, DowngradeResponse response) {
        return new ResponseView<>(response) {
            @Override
            protected void simple(Output out, boolean hex) {
                out.line("Downgrade " + action + " success, cluster version " + response.getVersion());
            }

            @Override
            protected void json(Json json) {
                json.begin('{')
                        .header(response.hasHeader(), response.getHeader())
                        .text("version", response.getVersion())
                        .end('}');
            }
        };
    }
}
