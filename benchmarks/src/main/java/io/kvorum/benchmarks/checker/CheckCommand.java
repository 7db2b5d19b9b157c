package io.kvorum.benchmarks.checker;

import io.kvorum.benchmarks.endpoint.Endpoint;
import io.kvorum.benchmarks.endpoint.EndpointOptions;
import io.kvorum.benchmarks.endpoint.RevisionMap;
import io.kvorum.benchmarks.endpoint.StartingState;
import io.kvorum.benchmarks.recording.Completeness;
import io.kvorum.benchmarks.recording.Entry;
import io.kvorum.benchmarks.recording.Methods;
import io.kvorum.benchmarks.recording.RecordingReader;
import io.kvorum.benchmarks.server.MeasuredServer;
import io.kvorum.benchmarks.server.ServerCommand;
import io.kvorum.benchmarks.server.ServerOptions;
import io.kvorum.benchmarks.source.SourceOptions;
import java.io.IOException;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.function.UnaryOperator;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** The command {@code workload check}. */
@Command(
        name = "check",
        sortOptions = false,
        description = {
            "Repeats a recording on an empty server in revision order, and compares the responses and watch events.",
            "Exit status: 0 if they are equal, 1 if they differ, 2 if the check is incomplete, 3 after an error."
        })
public final class CheckCommand implements Callable<Integer> {
    static final int EQUAL = 0;
    static final int DIFFERENT = 1;
    static final int INCOMPLETE = 2;

    @Mixin
    private SourceOptions workload = new SourceOptions();

    @Parameters(
            index = "1",
            arity = "0..1",
            paramLabel = "NAME=SETTINGS",
            description =
                    "Settings for the Kvorum that is started without --endpoints, such as rocksdb=--storage=rocksdb.")
    private Map<String, String> configuration = new HashMap<>();

    @Mixin
    private ServerOptions servers = new ServerOptions();

    @Mixin
    private EndpointOptions target = new EndpointOptions();

    @Option(
            names = "--timeout",
            paramLabel = "SECONDS",
            description = "How long to wait for a watch event or a lock (default: ${DEFAULT-VALUE}).")
    private int timeoutSeconds = 30;

    @Spec
    private CommandSpec command = CommandSpec.create();

    @Override
    public Integer call() throws IOException, InterruptedException {
        if (timeoutSeconds <= 0) {
            throw new IllegalArgumentException("--timeout must be positive");
        }
        Duration timeout = Duration.ofSeconds(timeoutSeconds);
        PrintWriter out = command.commandLine().getOut();
        List<ServerCommand> commands = servers.commands(configuration, 1);
        if (commands.size() + (target.urls().isEmpty() ? 0 : 1) != 1) {
            throw new IllegalArgumentException("give either --endpoints or one server to start");
        }
        try (RecordingReader reader = workload.open()) {
            if (commands.isEmpty()) {
                try (Endpoint server = target.connect(1)) {
                    return check(reader, server, timeout, out);
                }
            }
            try (MeasuredServer started = commands.get(0).create()) {
                started.launch();
                started.awaitRead(started.members().get(0));
                try (Endpoint server = new Endpoint(started.connect(1))) {
                    return check(reader, server, timeout, out);
                }
            }
        }
    }

    /** Prints the verdict, and returns the exit status. Reads the whole file before it changes the target. */
    static int check(RecordingReader reader, Endpoint server, Duration timeout, PrintWriter out)
            throws IOException, InterruptedException {
        server.requireEmpty();
        Tally tally = new Tally();
        StartingState state = StartingState.read(reader);
        List<Step> steps = Schedule.read(reader, tally);
        if (state.hasUsers()
                || steps.stream().anyMatch(step -> step.exchange().method.startsWith(Methods.AUTH))) {
            server.requireNoUsers();
        }
        RevisionMap map = state.loadKeys(
                server,
                true,
                entry -> entry instanceof Entry.Lease lease ? new Entry.Lease(lease.id(), Leases.TTL_SECONDS) : entry);
        state.loadUsers(server, UnaryOperator.identity());
        String problem = (tally.revisionWentBack ? Completeness.REVISION_WENT_BACK : reader.completeness()).problem();
        try (Checker checker = new Checker(reader, server, map, tally, timeout)) {
            try {
                if (!checker.run(steps) && problem.isEmpty()) {
                    problem = "the recording lacks revision " + (checker.revision() + 1);
                }
            } catch (Difference difference) {
                tally.print(out);
                out.println("DIFFERENT at revision " + checker.revision() + " of the recording\n"
                        + difference.getMessage());
                return DIFFERENT;
            }
        }
        tally.print(out);
        if (problem.isEmpty() && tally.revisions + tally.responses == 0) {
            problem = "the recording has no responses or revisions to compare";
        }
        out.println(problem.isEmpty() ? "EQUAL" : "INCOMPLETE: no difference found, but " + problem);
        return problem.isEmpty() ? EQUAL : INCOMPLETE;
    }
}
