package io.kvorum.ctl.key;

import io.kvorum.cli.Action;
import io.kvorum.cli.Command;
import io.kvorum.cli.CommandLine;
import io.kvorum.cli.Failure;
import io.kvorum.cli.Flag;
import io.kvorum.cli.InputLines;
import io.kvorum.cli.Invocation;
import io.kvorum.cli.Parser;
import io.kvorum.cli.text.Words;
import io.kvorum.ctl.session.Session;
import java.io.BufferedInputStream;
import java.util.List;

/** Shows changes as they happen (T140–T159). */
public final class Watch implements Action {
    private static final String KEY = "ETCDCTL_WATCH_KEY";
    private static final String RANGE_END = "ETCDCTL_WATCH_RANGE_END";

    public static Command command() {
        return new Command(
                        "watch",
                        "[options] [key or prefix] [range_end] [--] [exec-command arg1 arg2 ...]",
                        "Watches keys and prints their events")
                .describe("""
                          Prints each event of a key, or of the keys from <key> up to but excluding [range_end].
                          After a lost connection, the watch resumes without missing events, or fails if they have been compacted.

                          A command after -- runs for each event, with the environment variables
                          ETCD_WATCH_EVENT_TYPE, ETCD_WATCH_KEY, ETCD_WATCH_VALUE and ETCD_WATCH_REVISION.
                          The first three are enclosed in double quotes.\
                          """)
                .with(
                        Flag.bool("interactive", "read watch requests from standard input, one per line")
                                .letter('i'),
                        Flag.bool("prefix", "watch all keys with the prefix <key>"),
                        Flag.number("rev", "start at this revision"),
                        Flag.bool("prev-kv", "also print the previous key and value"),
                        Flag.bool("progress-notify", "print periodic progress notifications"))
                .runs(new Watch());
    }

    @Override
    public void run(CommandLine line, Invocation invocation) {
        if (invocation.variable(KEY).isEmpty()
                && !invocation.variable(RANGE_END).isEmpty()) {
            throw Failure.badArguments("ETCDCTL_WATCH_KEY is empty but got ETCDCTL_WATCH_RANGE_END=\""
                    + invocation.variable(RANGE_END) + "\"");
        }
        if (line.isOn("interactive")) {
            Failure.require(
                    line.words().isEmpty(),
                    "too many arguments: watch --interactive reads its requests from standard input");
            interact(line, invocation);
            return;
        }
        WatchedRange range = WatchedRange.of(line, invocation.variable(KEY), invocation.variable(RANGE_END));
        try (Session session = Session.open(line, invocation, KEY, RANGE_END);
                WatchStream stream = new WatchStream(session, invocation)) {
            stream.add(range);
            stream.follow();
        }
    }

    /** Interactive mode: reads watch requests from standard input (T152). */
    private static void interact(CommandLine line, Invocation invocation) {
        try (Session session = Session.open(line, invocation, KEY, RANGE_END);
                WatchStream stream = new WatchStream(session, invocation)) {
            Thread printing = new Thread(() -> stream.followForEver(), "watches");
            printing.setDaemon(true);
            printing.start();
            InputLines lines = new InputLines(new BufferedInputStream(invocation.in()));
            for (String typed = lines.nextComplete(); typed != null; typed = lines.nextComplete()) {
                execute(typed, line.command(), stream, invocation);
            }
            throw new Failure(Failure.INVALID_INPUT, "error reading watch request line: EOF");
        }
    }

    private static void execute(String typed, Command watch, WatchStream stream, Invocation invocation) {
        List<String> words;
        try {
            words = Words.split(typed);
        } catch (IllegalArgumentException wrong) {
            invocation.error().line("Invalid command " + typed + " (" + wrong.getMessage() + ")");
            return;
        }
        String key = invocation.variable(KEY);
        if (words.isEmpty()) {
            invocation.error().line("Invalid command: " + typed + " (watch and progress supported)");
        } else if (words.get(0).equals("progress")) {
            stream.requestProgress();
        } else if (!words.get(0).equals("watch")) {
            invocation.error().line("Invalid command " + typed + " (only support watch)");
        } else if (words.size() < 2 && key.isEmpty()) {
            invocation.error().line("Invalid command " + typed + " (command type or key is not provided)");
        } else {
            CommandLine line;
            try {
                line = Parser.parse(watch, words.subList(1, words.size()));
            } catch (IllegalArgumentException wrong) {
                throw Failure.badArguments(String.valueOf(wrong.getMessage()));
            }
            stream.add(WatchedRange.of(line, key, invocation.variable(RANGE_END)));
        }
    }
}
