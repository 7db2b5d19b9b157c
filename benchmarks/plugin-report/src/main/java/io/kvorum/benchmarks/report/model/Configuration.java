package io.kvorum.benchmarks.report.model;

import io.kvorum.benchmarks.server.MeasuredMember;
import io.kvorum.benchmarks.server.MeasuredServer;
import io.kvorum.benchmarks.server.ServerCommand;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * A candidate's settings, as the server itself resolves them from flags, variables and files.
 *
 * @param settings the values that were given, by the flag's name without its dashes
 * @param error the server's message if it rejects the settings
 */
public record Configuration(
        Map<String, String> settings, Optional<String> error, boolean usesWal, boolean allowsOtherMembers) {
    /** The smallest cluster that survives the loss of a member. */
    public static final int CLUSTER_MEMBERS = 3;

    private static final Pattern GIVEN = Pattern.compile("(?m)^([a-z0-9-]+): ('?)(.*?)\\2 +# (?!default)");

    /** Starts two JVMs. */
    public static Configuration of(ServerCommand command) throws InterruptedException {
        String printed = print(command);
        Map<String, String> settings = new TreeMap<>();
        GIVEN.matcher(printed)
                .results()
                .forEach(line -> settings.put(line.group(1), line.group(3).replace("''", "'")));
        String refusals = print(command.withArguments("--wal-dir={dir}-wal", "--peer-transport=grpc"));
        return new Configuration(
                settings,
                settings.isEmpty() ? Optional.of(printed.split("(?im)^usage", 2)[0].strip()) : Optional.empty(),
                !refusals.contains("does not use a write-ahead log"),
                !refusals.contains("does not use a peer transport"));
    }

    private static String print(ServerCommand command) throws InterruptedException {
        try (MeasuredServer probe = command.withArguments("--print-config").create()) {
            probe.launch();
            MeasuredMember process = probe.members().get(0);
            process.awaitEnd();
            return process.log();
        }
    }

    public boolean selects(String flag, String name) {
        return List.of(settings.getOrDefault(flag, "").split(",")).contains(name);
    }

    /** A single member exercises neither replication nor a peer transport. */
    public int requiredMembers() {
        return allowsOtherMembers && (settings.containsKey("consensus") || settings.containsKey("peer-transport"))
                ? CLUSTER_MEMBERS
                : 1;
    }
}
