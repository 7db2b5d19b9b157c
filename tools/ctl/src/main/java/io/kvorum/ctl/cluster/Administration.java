package io.kvorum.ctl.cluster;

import io.kvorum.api.etcdserverpb.AlarmMember;
import io.kvorum.api.etcdserverpb.AlarmRequest;
import io.kvorum.api.etcdserverpb.AlarmRequest.AlarmAction;
import io.kvorum.api.etcdserverpb.AlarmResponse;
import io.kvorum.api.etcdserverpb.DowngradeRequest;
import io.kvorum.api.etcdserverpb.DowngradeRequest.DowngradeAction;
import io.kvorum.api.etcdserverpb.DowngradeResponse;
import io.kvorum.cli.Action;
import io.kvorum.cli.Command;
import io.kvorum.cli.CommandLine;
import io.kvorum.cli.Failure;
import io.kvorum.cli.Invocation;
import io.kvorum.ctl.output.AdministrationViews;
import io.kvorum.ctl.session.Session;
import java.util.List;
import java.util.Locale;

/** Alarms, and downgrades of the cluster (T260–T262, T347–T351). */
public final class Administration implements Action {
    public static Command alarm() {
        Administration administration = new Administration();
        return new Command("alarm", "<subcommand>", "Manages alarms")
                .has(
                        new Command("disarm", "", "Disarms all alarms")
                                .countsArguments()
                                .runs(administration),
                        new Command("list", "", "Lists the active alarms")
                                .countsArguments()
                                .runs(administration));
    }

    public static Command downgrade() {
        Administration administration = new Administration();
        return new Command("downgrade", "<subcommand>", "Manages a downgrade of the cluster to an older version")
                .has(
                        new Command("cancel", "", "Cancels the downgrade in progress").runs(administration),
                        new Command("enable", "<TARGET_VERSION>", "Starts a downgrade to the target version")
                                .countsArguments()
                                .runs(administration),
                        new Command(
                                        "validate",
                                        "<TARGET_VERSION>",
                                        "Checks whether the cluster can be downgraded to the target version")
                                .countsArguments()
                                .runs(administration));
    }

    @Override
    public void run(CommandLine line, Invocation invocation) {
        String name = line.command().name();
        if (name.equals("list") || name.equals("disarm")) {
            alarms(line, name.equals("disarm"), invocation);
        } else {
            downgrade(line, name, invocation);
        }
    }

    private static void alarms(CommandLine line, boolean disarm, Invocation invocation) {
        if (!line.words().isEmpty()) {
            throw Failure.badArguments("alarm " + line.command().name() + " command accepts no arguments");
        }
        try (Session session = Session.open(line, invocation)) {
            AlarmResponse active = alarm(session, AlarmRequest.getDefaultInstance());
            if (!disarm) {
                session.print(AdministrationViews.alarms(active));
                return;
            }
            AlarmResponse.Builder disarmed = AlarmResponse.newBuilder();
            for (AlarmMember alarm : active.getAlarmsList()) {
                disarmed.addAllAlarms(alarm(
                                session,
                                AlarmRequest.newBuilder()
                                        .setAction(AlarmAction.DEACTIVATE)
                                        .setMemberID(alarm.getMemberID())
                                        .setAlarm(alarm.getAlarm())
                                        .build())
                        .getAlarmsList());
            }
            session.print(AdministrationViews.alarms(disarmed.build()));
            if (!invocation.isExact()) {
                AlarmResponse remaining = alarm(session, AlarmRequest.getDefaultInstance());
                RemainingAlarms.report(session, remaining.getAlarmsList(), invocation.error());
            }
        }
    }

    private static AlarmResponse alarm(Session session, AlarmRequest request) {
        return session.ask("etcdserverpb.Maintenance/Alarm", request, AlarmResponse.parser());
    }

    private static void downgrade(CommandLine line, String name, Invocation invocation) {
        List<String> words = line.words();
        DowngradeRequest.Builder request =
                DowngradeRequest.newBuilder().setAction(DowngradeAction.valueOf(name.toUpperCase(Locale.ROOT)));
        if (!name.equals("cancel")) {
            if (words.isEmpty()) {
                throw Failure.badArguments("TARGET_VERSION not provided");
            }
            if (words.size() > 1) {
                throw Failure.badArguments("too many arguments");
            }
            if (words.get(0).isEmpty()) {
                throw Failure.badArguments("target version not provided");
            }
            request.setVersion(words.get(0));
        }
        try (Session session = Session.open(line, invocation)) {
            session.print(AdministrationViews.downgrade(
                    name,
                    session.ask("etcdserverpb.Maintenance/Downgrade", request.build(), DowngradeResponse.parser())));
        }
    }
}
