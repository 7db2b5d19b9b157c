package io.kvorum.server.process;

import io.kvorum.testing.ChildProcess;
import io.kvorum.testing.FreePorts;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The server as users run it: a process of its own, started from the packaged directory or, before packaging, from this
 * build's class path. Closing it kills it.
 */
public final class ServerProcess implements AutoCloseable {
    /** The exit status after {@link #kill}. */
    public static final int KILLED = ChildProcess.KILLED;

    private static final Duration START_LIMIT = Duration.ofSeconds(90);
    private static final Pattern LISTENING = Pattern.compile("serving client traffic.*address=\\S*:(\\d+)");

    private final List<String> launcher;
    private final Path directory;
    private final List<String> flags;
    private final Path log;
    private final Map<String, String> variables = new HashMap<>();
    // Empty for one that brings its plug-ins: it has its own parts
    private Optional<Path> cluster = Optional.empty();
    private ChildProcess process;
    private String endpoint;

    private ServerProcess(List<String> launcher, Path directory, List<String> flags) {
        this.launcher = new ArrayList<>(launcher);
        this.directory = directory;
        this.flags = List.copyOf(flags);
        this.log = directory.resolve("server.log");
    }

    /** A server in {@code directory} (working directory, data, log) on a free port; not started yet. */
    public static ServerProcess in(Path directory, String... flags) {
        ServerProcess server = new ServerProcess(launcher(), directory, List.of(flags));
        server.variables.putAll(PackagedServer.variables());
        return server.ofCluster(directory);
    }

    /** Names a directory that all members of its cluster name: those of {@link ChosenParts} may share something. */
    public ServerProcess ofCluster(Path common) {
        cluster = Optional.of(common);
        return this;
    }

    /** The same, by the launcher of an unpacked server in {@code home}. */
    public static ServerProcess packagedIn(Path home, Path directory, String... flags) {
        return new ServerProcess(List.of(home.resolve("bin/kvorum").toString()), directory, List.of(flags));
    }

    /** Limits its open files from its next start on. */
    public ServerProcess openFilesMax(int limit) {
        launcher.addAll(0, List.of("sh", "-c", "ulimit -n " + limit + " && exec \"$@\"", "sh"));
        return this;
    }

    /** Gives it a variable of the environment from its next start on. */
    public ServerProcess variable(String name, String value) {
        variables.put(name, value);
        return this;
    }

    /** Starts it, or starts it again on the same data and port, and waits until it serves. */
    public ServerProcess start() {
        int port = endpoint == null ? 0 : Integer.parseInt(endpoint.substring(endpoint.lastIndexOf(':') + 1));
        String url = "http://127.0.0.1:" + port;
        List<String> all = new ArrayList<>(List.of("--listen-client-urls=" + url, "--advertise-client-urls=" + url));
        if (flags.stream().noneMatch(flag -> flag.startsWith("--listen-peer-urls"))) {
            all.add("--listen-peer-urls=http://127.0.0.1:0");
        }
        all.addAll(flags);
        run(all);
        awaitServing();
        return this;
    }

    /** Starts it with exactly these flags, and waits for nothing. */
    public ServerProcess run(List<String> exactFlags) {
        List<String> command = new ArrayList<>(launcher);
        command.addAll(exactFlags);
        Map<String, String> environment = new HashMap<>(
                cluster.map(common -> ChosenParts.variables(exactFlags, common)).orElse(Map.of()));
        environment.putAll(variables);
        process = ChildProcess.start(command, directory, log, environment);
        return this;
    }

    private static List<String> launcher() {
        return PackagedServer.launcher()
                .map(launcher -> List.of(launcher.toString()))
                .orElseGet(ChildProcess::server);
    }

    /** Waits until it serves clients, which a member of a cluster does when a majority is there. */
    public void awaitServing() {
        long deadline = System.nanoTime() + START_LIMIT.toNanos();
        while (System.nanoTime() < deadline) {
            Matcher line = LISTENING.matcher(log());
            if (line.find()) {
                endpoint = "http://127.0.0.1:" + line.group(1);
                return;
            }
            if (process.endsWithin(Duration.ofMillis(20))) {
                throw new IllegalStateException("the server ended with status " + process.exitStatus() + ":\n" + log());
            }
        }
        throw new IllegalStateException("the server does not serve after " + START_LIMIT + ":\n" + log());
    }

    /** Where clients connect, as a URL. */
    public String endpoint() {
        return endpoint;
    }

    /** Everything it printed since its last start. */
    public String log() {
        return process == null ? "" : process.log();
    }

    /** The directory it works in; its data are below, in {@code default.etcd} unless a flag says otherwise. */
    public Path directory() {
        return directory;
    }

    public long pid() {
        return process.pid();
    }

    public boolean isAlive() {
        return process != null && process.isAlive();
    }

    /** SIGKILL, and waits for the end. */
    public void kill() {
        process.kill();
    }

    /** SIGTERM; gives the exit status. */
    public int stop() {
        return process.stop();
    }

    /** Waits for the end. */
    public int exitStatus() {
        return process.exitStatus();
    }

    /** A port that is free now; see {@link FreePorts}. */
    public static int freePort() {
        return FreePorts.next();
    }

    /** Sends a signal by its name without SIG, such as STOP. */
    public void signal(String name) {
        process.signal(name);
    }

    @Override
    public void close() {
        if (process != null) {
            process.close();
        }
    }
}
