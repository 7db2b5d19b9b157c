package io.kvorum.benchmarks.server;

import com.google.common.base.Preconditions;
import io.grpc.StatusRuntimeException;
import io.kvorum.api.etcdserverpb.StatusResponse;
import io.kvorum.benchmarks.load.BlockingClient;
import io.kvorum.benchmarks.load.ClientAddress;
import io.kvorum.benchmarks.load.LoadConnections;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;

/** One process of a measured server: a member of a cluster, or the only one. It may be killed and started again. */
public final class MeasuredMember {
    private static final int LOG_END_CHARACTERS = 10_000;

    /** A start is measured to about this precision. */
    private static final long LISTEN_POLL_MILLIS = 1;

    /** etcd and Kvorum read settings from these, which may name the files of a live server. The exceptions only affect the JVM. */
    private static final String SETTING_VARIABLES = "(ETCD|KVORUM)_(?!(JAVA_OPTS|HOME|WARM_UP)$).*";

    private final String name;
    private final List<String> command;
    private final Map<String, String> environment;
    private final Path log;
    private final ClientAddress address;
    private volatile Process process;
    private boolean retired;

    /** @param command words, without anything left to fill in */
    MeasuredMember(
            String name, List<String> command, Map<String, String> environment, Path log, ClientAddress address) {
        this.name = name;
        this.command = List.copyOf(command);
        this.environment = environment;
        this.log = log;
        this.address = address;
    }

    public synchronized void start() {
        Preconditions.checkState(!retired, "not starting %s, because this program is exiting", name);
        try {
            ProcessBuilder builder = new ProcessBuilder(command)
                    .redirectErrorStream(true)
                    .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()));
            builder.environment().keySet().removeIf(variable -> variable.matches(SETTING_VARIABLES));
            builder.environment().putAll(environment);
            process = builder.start();
        } catch (IOException failure) {
            throw new UncheckedIOException(
                    "cannot start " + name + ": " + failure.getMessage() + "; check that it exists and is executable",
                    failure);
        }
    }

    public List<String> command() {
        return command;
    }

    /** Where clients connect. */
    public ClientAddress address() {
        return address;
    }

    /** The member's status; empty if it does not respond. */
    Optional<StatusResponse> status() {
        try {
            return Optional.of(address.call(2, BlockingClient::status));
        } catch (StatusRuntimeException silent) {
            return Optional.empty();
        }
    }

    /**
     * Repeats a probe until it returns true without failing, and uses almost no CPU time while the member does not listen. Returns false if
     * the member exits or the time is over first.
     */
    public boolean await(Predicate<BlockingClient> probe, long pauseMillis, long secondsMax) {
        long giveUp = System.nanoTime() + TimeUnit.SECONDS.toNanos(secondsMax);
        while (!listens()) {
            if (!pause(LISTEN_POLL_MILLIS, giveUp)) {
                return false;
            }
        }
        try (LoadConnections connection = new LoadConnections(address, 1)) {
            do {
                try {
                    if (probe.test(new BlockingClient(connection.of(0), 2))) {
                        return true;
                    }
                } catch (StatusRuntimeException notYet) {
                    // gRPC's pauses between connection attempts would hide the moment.
                    connection.of(0).resetConnectBackoff();
                }
            } while (pause(pauseMillis, giveUp));
            return false;
        }
    }

    private boolean pause(long millis, long giveUp) {
        LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(millis));
        return isAlive() && System.nanoTime() < giveUp;
    }

    private boolean listens() {
        try {
            new Socket(InetAddress.getLoopbackAddress(), address.port()).close();
            return true;
        } catch (IOException refused) {
            return false;
        }
    }

    public long pid() {
        return process.pid();
    }

    public boolean isAlive() {
        return process.isAlive();
    }

    /** Ends the process as {@code kill -9} does, and returns at once; nothing happens if it was never started. */
    public void kill() {
        if (process != null) {
            process.destroyForcibly();
        }
    }

    /** Kills the process for good, and waits for it to exit. */
    synchronized void retire() {
        retired = true;
        if (process != null) {
            process.destroyForcibly()
                    .onExit()
                    .completeOnTimeout(process, 10, TimeUnit.SECONDS)
                    .join();
        }
    }

    CompletableFuture<Process> onExit() {
        return process.onExit();
    }

    public void awaitEnd() throws InterruptedException {
        process.waitFor();
    }

    /** Kills the process, at once or if it has not exited 10 seconds after SIGTERM, and waits for it to exit. */
    public void stop(boolean kill) throws InterruptedException {
        if (process != null && !kill) {
            process.destroy();
            process.waitFor(10, TimeUnit.SECONDS);
        }
        if (process != null) {
            process.destroyForcibly().waitFor();
        }
    }

    /** The exit status of the process, and its last error message or the frame in which its JVM crashed. */
    public String exitReason() {
        List<String> lines = log().lines().toList();
        String message = lines.stream()
                .filter(line -> line.matches("(kvorum:|flag provided|Exception in thread) .*|.*ERROR.*|# [CVvJj] .*"))
                .reduce((earlier, later) -> later)
                .orElse(lines.isEmpty() ? "it printed nothing" : lines.get(lines.size() - 1));
        return name + " exited with status " + process.exitValue() + ": " + message;
    }

    String logEnd() {
        String text = log();
        return "End of the log of " + name + ":\n" + text.substring(Math.max(0, text.length() - LOG_END_CHARACTERS));
    }

    /** What the process has written. */
    public String log() {
        try {
            // Native code may print bytes that are not UTF-8.
            return new String(Files.readAllBytes(log), StandardCharsets.UTF_8);
        } catch (IOException unreadable) {
            return "(unreadable: " + unreadable.getMessage() + ")";
        }
    }
}
