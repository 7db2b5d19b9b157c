package io.kvorum.ctl.top;

import io.kvorum.cli.Action;
import io.kvorum.cli.Command;
import io.kvorum.cli.CommandLine;
import io.kvorum.cli.Failure;
import io.kvorum.cli.Flag;
import io.kvorum.cli.Flag.Kind;
import io.kvorum.cli.Invocation;
import io.kvorum.cli.Variables;
import io.kvorum.cli.output.Printer;
import io.kvorum.cli.process.Pause;
import io.kvorum.ctl.metrics.MetricsReader;
import io.kvorum.ctl.server.ServerFailure;
import io.kvorum.ctl.session.ConnectionFlags;
import io.kvorum.ctl.session.Session;
import io.kvorum.ctl.terminal.OpenedTerminal;
import java.util.List;

/** The {@code top} command: live statistics of a cluster. */
public final class Top implements Action {
    private static final long SECOND = 1_000_000_000;
    private static final long MAX_POLL_TIMEOUT = 2 * SECOND;
    private static final long SHORTEST_INTERVAL = SECOND / 5;

    public static Command command() {
        return new Command("top", "", "Shows live statistics of all members")
                .describe("""
                          Shows a full-screen view of all members: the leader, requests and events per second, latencies,
                          sizes, alarms, and the heaviest users and prefixes, which need the role root. It refreshes every two
                          seconds; q quits. Without a terminal, or with --once, it prints one table.

                            etcdctl top --endpoints=10.0.0.1:2379
                            etcdctl top --once -w json

                          Latencies cover the last ten refreshes; the "request" column needs --metrics=extensive on the members.
                          "clients" counts connections for Kvorum, and open streams for etcd, which does not count
                          connections. Metrics are read from the client port, or from --metrics-url.\
                          """)
                .with(
                        Flag.bool("once", "print one table and exit"),
                        new Flag("interval", '\0', Kind.DURATION, "2s", "refresh interval", false),
                        new Flag(
                                "metrics-url",
                                '\0',
                                Kind.STRINGS,
                                "",
                                "URLs of the metrics endpoints; http://:2381 means that port on each member's host",
                                false))
                .runs(new Top())
                .ours();
    }

    @Override
    public void run(CommandLine line, Invocation invocation) {
        Variables.apply(line, invocation);
        ConnectionFlags flags = ConnectionFlags.of(line, invocation);
        Printer printer = Session.printer(line, invocation);
        long interval = Math.max(SHORTEST_INTERVAL, line.nanoseconds("interval"));
        long commandTimeout = line.nanoseconds("command-timeout");
        long pollTimeout = Math.min(MAX_POLL_TIMEOUT, commandTimeout);
        List<String> urls = line.isGiven("metrics-url") ? line.urls("metrics-url") : List.of();
        boolean isLive = !line.isOn("once")
                && printer.is("simple")
                && OpenedTerminal.isAvailable(invocation)
                && !invocation.variable("TERM").equals("dumb");
        MetricsReader reader;
        try {
            reader = new MetricsReader(flags.connection(), (int) (pollTimeout / 1_000_000));
        } catch (IllegalArgumentException unusable) {
            throw Failure.badArguments(String.valueOf(unusable.getMessage()));
        }
        try (ClusterObserver observer =
                new ClusterObserver(flags, new MetricsAddresses(reader, urls), commandTimeout, pollTimeout)) {
            if (isLive) {
                new LiveScreen(observer, interval, invocation).show();
            } else {
                observer.observe();
                Pause.of(Math.min(SECOND, interval));
                printer.print(FiguresOnce.view(observer.observe()));
            }
        } catch (ServerFailure failure) {
            throw Session.failure(Failure.ERROR, failure);
        }
    }
}
