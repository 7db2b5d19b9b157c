package io.kvorum.benchmarks.report;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.base.Ascii;
import io.kvorum.benchmarks.check.Check;
import io.kvorum.benchmarks.check.Subject;
import io.kvorum.benchmarks.disk.FullDiskCheck;
import io.kvorum.benchmarks.disk.PowerCutCheck;
import io.kvorum.benchmarks.disk.SlowDiskCheck;
import io.kvorum.benchmarks.load.LibraryLogs;
import io.kvorum.benchmarks.performance.PerformanceCheck;
import io.kvorum.benchmarks.server.ProgramRun;
import io.kvorum.benchmarks.server.ServerCommand;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The command line of the plug-in report, for {@code benchmarks/report} and for generated plug-in projects. */
@Command(
        name = "report",
        sortOptions = false,
        description =
                "Checks configurations of Kvorum, measures them beside the defaults, and writes report.html and report.json."
                        + " Exits with 0 if the selected checks pass, 1 if one finds a fault, and 3 if one cannot run.")
public final class PluginReport implements Callable<Integer> {
    private static final String BASELINE = "default";
    private static final int EXIT_INCOMPLETE = 3;

    @Parameters(
            paramLabel = "NAME=SETTINGS",
            arity = "1..*",
            description = "The configurations, such as rocksdb=--storage=rocksdb.")
    private List<String> configurations = List.of();

    @Option(
            names = "--checks",
            split = ",",
            paramLabel = "NAME",
            description =
                    "Of: rules, simulation, power-cuts, slow-disk, full-disk, performance. Default: all that apply.")
    private List<String> names = List.of();

    @Mixin
    private PowerCutCheck powerCuts = new PowerCutCheck();

    @Mixin
    private PerformanceCheck performance = new PerformanceCheck();

    @Option(
            names = "--output",
            description =
                    "Directory for the report; the measured servers keep their data below it. Default: ${DEFAULT-VALUE}.")
    private Path output = Path.of("target");

    // The script or the generated project sets the hidden options.
    @Option(names = "--launcher", hidden = true)
    private Path launcher = Path.of("bin", "kvorum");

    @Option(names = "--plugins", hidden = true)
    private Path plugins = Path.of("plugins");

    @Option(names = "--test-reports", hidden = true)
    private @Nullable Path testReports;

    @Option(names = "--durable", hidden = true, arity = "1")
    private boolean durable = true;

    @Option(
            names = {"-h", "--help"},
            usageHelp = true,
            description = "Shows this help.")
    boolean help;

    private final PrintWriter console;

    private PluginReport(PrintWriter console) {
        this.console = console;
    }

    public static void main(String[] arguments) {
        LibraryLogs.disable();
        System.exit(execute(new PrintWriter(System.out, true, UTF_8), arguments));
    }

    /** Returns the exit status. */
    static int execute(PrintWriter console, String... arguments) {
        return new CommandLine(new PluginReport(console))
                .setCaseInsensitiveEnumValuesAllowed(true)
                .setOut(console)
                .setErr(console)
                .execute(arguments);
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        List<Check> applicable = applicableChecks();
        List<Check> selected;
        Subject subject;
        try {
            selected = select(applicable);
            subject = subject();
            selected.forEach(Check::configure);
            Check.require(Files.isExecutable(launcher), "the server's launcher " + launcher + " does not exist");
            Files.createDirectories(output);
        } catch (IllegalArgumentException invalid) {
            console.println("report: " + invalid.getMessage());
            return CommandLine.ExitCode.USAGE;
        } catch (IOException unwritable) {
            console.println("report: cannot create the directory " + output + "; choose another with --output");
            return CommandLine.ExitCode.USAGE;
        }
        // Otherwise a run that is interrupted while it prepares would leave an earlier verdict.
        ReportRun.deleteFiles(output);
        prepareStartupCache();
        Map<String, String> environment = Environment.describe(launcher, output);
        environment.put("configurations", String.join(" ", configurations));
        environment.putAll(Environment.checksums(plugins));
        return switch (new ReportRun(subject, environment, output, console).run(applicable, selected)) {
            case PASSED -> CommandLine.ExitCode.OK;
            case FAILED -> CommandLine.ExitCode.SOFTWARE;
            case INCOMPLETE -> EXIT_INCOMPLETE;
        };
    }

    private List<Check> applicableChecks() {
        List<Check> checks = new ArrayList<>();
        if (testReports != null) {
            checks.add(new RulesCheck(testReports));
            if (durable) {
                checks.add(new SimulationCheck(testReports));
            }
        }
        if (durable) {
            checks.addAll(List.of(powerCuts, new SlowDiskCheck(), new FullDiskCheck()));
        }
        checks.add(performance);
        return checks;
    }

    private List<Check> select(List<Check> applicable) {
        List<String> known = applicable.stream().map(Check::name).toList();
        List<String> wanted =
                names.stream().map(String::strip).map(Ascii::toLowerCase).toList();
        for (String name : wanted) {
            Check.require(known.contains(name), "--checks: '" + name + "' is not one of " + String.join(", ", known));
        }
        return applicable.stream()
                .filter(check -> wanted.isEmpty() || wanted.contains(check.name()))
                .toList();
    }

    /** A configuration without settings serves as the baseline, so that the defaults are not measured twice. */
    private Subject subject() {
        Map<String, ServerCommand> candidates = new LinkedHashMap<>();
        ServerCommand baseline = command(BASELINE, "");
        for (String configuration : configurations) {
            String[] parts = configuration.split("=", 2);
            Check.require(
                    parts.length == 2 && ServerCommand.isValidName(parts[0]),
                    "'" + configuration + "' is not NAME=SETTINGS with a name of letters, digits and _.-");
            ServerCommand candidate = command(parts[0], parts[1]);
            Check.require(candidates.put(parts[0], candidate) == null, "two configurations are named " + parts[0]);
            if (parts[1].isBlank()) {
                baseline = candidate;
            } else {
                Check.require(
                        !parts[0].equals(BASELINE), "the name " + BASELINE + " is reserved for the default settings");
            }
        }
        return new Subject(baseline, List.copyOf(candidates.values()), this::commandLine);
    }

    private ServerCommand command(String name, String settings) {
        List<String> words = ServerCommand.kvorumWords(
                List.of(launcher.toAbsolutePath().toString(), "--plugin-dir=" + plugins.toAbsolutePath()), settings);
        return new ServerCommand(name, 1, words, output.toAbsolutePath().resolve("report-servers"));
    }

    private String commandLine(String options) {
        if (testReports != null) {
            return "mvn verify -Pcompare -Dcompare.settings="
                    + quote(configurations.get(0).split("=", 2)[1]) + " -Dcompare.options=" + quote(options);
        }
        return "benchmarks/report "
                + configurations.stream().map(PluginReport::quote).collect(Collectors.joining(" ")) + " " + options;
    }

    private static String quote(String word) {
        return word.matches("[\\w=.,:/-]+") ? word : "'" + word.replace("'", "'\\''") + "'";
    }

    /** The cache speeds up the many members that the checks start. Without it, they only start more slowly. */
    private void prepareStartupCache() throws IOException {
        console.println("Preparing the server's startup cache");
        ProgramRun prepare = ProgramRun.of(List.of(launcher.toString(), "prepare"));
        if (prepare.status() != 0) {
            console.println("Continuing without a startup cache: " + prepare.output());
        }
    }
}
