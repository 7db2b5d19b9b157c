package io.kvorum.benchmarks.replay;

import com.google.common.base.Preconditions;
import com.google.common.primitives.Doubles;
import io.kvorum.benchmarks.endpoint.Endpoint;
import io.kvorum.benchmarks.endpoint.EndpointOptions;
import io.kvorum.benchmarks.recording.Completeness;
import io.kvorum.benchmarks.recording.RecordingReader;
import io.kvorum.benchmarks.result.BaselineReport;
import io.kvorum.benchmarks.result.Comparison;
import io.kvorum.benchmarks.result.Trial;
import io.kvorum.benchmarks.server.ServerCommand;
import io.kvorum.benchmarks.server.ServerOptions;
import io.kvorum.benchmarks.source.SourceOptions;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code benchmarks/workload replay}. */
@Command(
        name = "replay",
        sortOptions = false,
        description =
                "Sends a workload as load to an empty server at --endpoints, or else starts etcd and Kvorum and compares them."
                        + " Exits with 0 on success, 1 if calls to --endpoints failed, 2 if the recording is incomplete, and 3 after an error.")
public final class ReplayCommand implements Callable<Integer> {
    @Mixin
    private SourceOptions source = new SourceOptions();

    @Parameters(index = "1..*", paramLabel = "NAME=SETTINGS", description = ServerOptions.CONFIGURATIONS)
    private Map<String, String> configurations = new LinkedHashMap<>();

    @Option(
            names = "--speed",
            paramLabel = "FACTOR|max",
            description = "A multiple of the recorded pace (default: 1). Backups and archives always run at max.")
    private String speed = "1";

    @Option(
            names = "--copies",
            description = "Replays this many copies at once, each under its own key prefix (default: 1).")
    private int copies = 1;

    @Option(names = "--seconds", description = "Stops the replay after this time.")
    private double seconds = Double.POSITIVE_INFINITY;

    @Option(names = "--members", description = "Members of each started server (default: 1).")
    private int members = 1;

    @Option(names = "--rounds", description = "Replays on each started server (default: 1).")
    private int rounds = 1;

    @Mixin
    private ServerOptions servers = new ServerOptions();

    @Mixin
    private EndpointOptions endpoint = new EndpointOptions();

    @Spec
    private CommandSpec spec = CommandSpec.create();

    @Override
    public Integer call() throws IOException, InterruptedException {
        Pace pace = new Pace(
                speed.equals("max")
                        ? Double.POSITIVE_INFINITY
                        : Objects.requireNonNullElse(Doubles.tryParse(speed), 0.0),
                copies,
                seconds);
        Preconditions.checkArgument(members >= 1 && members <= 9, "--members must be between 1 and 9");
        Preconditions.checkArgument(rounds >= 1, "--rounds must be at least 1");
        List<ServerCommand> commands = servers.commands(configurations, members);
        Preconditions.checkArgument(
                commands.isEmpty() || endpoint.urls().isEmpty(),
                "give either --endpoints or servers to start, not both");
        PrintWriter out = spec.commandLine().getOut();
        try (RecordingReader reader = source.open();
                RecordingIndex recording = new RecordingIndex(reader)) {
            boolean failed = false;
            if (commands.isEmpty()) {
                try (Endpoint target = endpoint.connect(recording.connections(copies));
                        Replayer replayer = new Replayer(recording, target, pace, List.of())) {
                    Tally tally = replayer.run();
                    out.print(tally.text());
                    failed = tally.failed > 0;
                }
            } else {
                compare(new RecordingTrial(recording, pace), commands, out);
            }
            boolean complete = reader.completeness() == Completeness.COMPLETE;
            if (!complete) {
                out.println(
                        "The recording is incomplete: " + reader.completeness().problem());
            }
            out.flush();
            return failed ? 1 : complete ? 0 : 2;
        }
    }

    private void compare(Trial trial, List<ServerCommand> commands, PrintWriter out) throws InterruptedException {
        Comparison comparison =
                new Comparison(commands.stream().map(ServerCommand::name).toList());
        List<ServerCommand> order = new ArrayList<>(commands);
        for (int round = 1; round <= rounds; round++) {
            for (ServerCommand server : order) {
                out.println(server.name() + ", round " + round + ":");
                trial.measure(server, out)
                        .forEach(result -> comparison.add(result.workload(), server.name(), result.figures()));
            }
            Collections.rotate(order, 1);
        }
        out.print(new BaselineReport(comparison).table());
    }
}
