package io.kvorum.server.process;

import io.kvorum.journal.postgres.RealPostgres;
import io.kvorum.server.plugin.Port;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * The parts with which the servers of these tests run instead of the default ones: {@code -Dkvorum.testing.storage=NAME}, and the same
 * with {@code wal}, {@code consensus} and {@code client-transports}. A server's own flag overrides the choice for that
 * extension point only.
 */
public final class ChosenParts {
    private static final List<Port> PORTS = List.of(Port.STORAGE, Port.WAL, Port.CONSENSUS, Port.CLIENT_TRANSPORT);
    private static final String JOURNAL = "journal";

    private static Optional<Path> plugins = Optional.empty();
    private static Optional<RealPostgres> postgres = Optional.empty();

    private ChosenParts() {}

    /** Returns the values of the settings that select the chosen plug-ins. */
    public static Map<Port, String> chosen() {
        Map<Port, String> chosen = new EnumMap<>(Port.class);
        PORTS.forEach(port -> chosen.put(port, System.getProperty("kvorum.testing." + port.flag(), "")));
        chosen.values().removeIf(String::isBlank);
        return chosen;
    }

    /** Returns the name of the gRPC client transport, which the choice lists first. */
    public static String grpcTransport() {
        return chosen().getOrDefault(Port.CLIENT_TRANSPORT, "grpc").split(",")[0];
    }

    /** Whether the members run Kvorum's own Raft, whose metrics some tests read. */
    public static boolean isRaft() {
        return chosen().getOrDefault(Port.CONSENSUS, "raft").equals("raft");
    }

    /**
     * Variables of the environment that make a server run with these parts.
     *
     * @param cluster the directory of the cluster that the server belongs to, which its other members name, too
     */
    public static Map<String, String> variables(List<String> flags, Path cluster) {
        Map<String, String> variables = new HashMap<>(ReportedPlugins.variables());
        settings(flags, cluster)
                .forEach((name, value) ->
                        variables.put("KVORUM_" + name.replace('-', '_').toUpperCase(Locale.ROOT), value));
        return variables;
    }

    /** Returns the same choice by the names of the settings. */
    static Map<String, String> settings(List<String> flags, Path cluster) {
        Map<String, String> settings = new HashMap<>();
        chosen().forEach((port, name) -> {
            settings.put(port.flag(), name);
            pluginFolder(port.flag(), name).ifPresent(folder -> settings.put("plugin-dir", folder.toString()));
        });
        settings.keySet().removeIf(name -> flags.stream().anyMatch(flag -> flag.startsWith("--" + name + "=")));
        if (JOURNAL.equals(settings.get("consensus"))) {
            settings.put("consensus-journal-url", postgres().url());
            settings.put(
                    "consensus-journal-table-prefix",
                    "t" + Integer.toHexString(cluster.toAbsolutePath().hashCode()));
        }
        return settings;
    }

    /**
     * What {@code --plugin-dir} names so that a part is there which is not in the archive: its module has packed it. Empty if it has not.
     *
     * @param port storage, wal or consensus
     */
    public static synchronized Optional<Path> pluginFolder(String port, String name) {
        Path packed = Path.of("..", port + "-" + name, "target", "plugin")
                .toAbsolutePath()
                .normalize();
        if (!Files.isDirectory(packed)) {
            return Optional.empty();
        }
        try {
            Path folder = plugins.isPresent()
                    ? plugins.get()
                    : Files.createTempDirectory(Path.of("target").toAbsolutePath(), "plugins-");
            plugins = Optional.of(folder);
            if (Files.notExists(folder.resolve(name))) {
                Files.createSymbolicLink(folder.resolve(name), packed);
            }
            return plugins;
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    /** One database server for all clusters of this JVM, which have tables of their own. */
    private static synchronized RealPostgres postgres() {
        if (postgres.isEmpty()) {
            try {
                RealPostgres started = RealPostgres.start();
                Runtime.getRuntime().addShutdownHook(new Thread(() -> close(started), "end-postgres"));
                postgres = Optional.of(started);
            } catch (IOException failure) {
                throw new UncheckedIOException(failure);
            }
        }
        return postgres.get();
    }

    private static void close(RealPostgres started) {
        try {
            started.close();
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }
}
