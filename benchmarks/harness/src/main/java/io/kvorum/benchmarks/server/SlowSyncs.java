package io.kvorum.benchmarks.server;

import java.io.BufferedReader;
import java.io.Closeable;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Delays every sync of a running process with strace's fault injection, until it is closed. */
public final class SlowSyncs implements Closeable {
    private static final String CALLS = "fsync,fdatasync,msync";

    private final Process strace;

    /**
     * Returns when strace has attached.
     *
     * @param delay zero adds only the overhead of tracing
     * @throws IOException if strace is missing or cannot attach
     */
    public SlowSyncs(long pid, Duration delay) throws IOException {
        List<String> command = new ArrayList<>(
                List.of("strace", "--follow-forks", "--output=/dev/null", "--trace=" + CALLS, "--attach=" + pid));
        if (!delay.isZero()) {
            command.add("--inject=" + CALLS + ":delay_enter=" + delay.toMillis() + "ms");
        }
        strace = new ProcessBuilder(command).start();
        BufferedReader messages = strace.errorReader(StandardCharsets.UTF_8);
        List<String> errors = new ArrayList<>();
        for (String line = messages.readLine();
                line == null || !line.contains("attached");
                line = messages.readLine()) {
            if (line == null) {
                throw new IOException("strace cannot attach to process " + pid + ": " + String.join(" ", errors));
            }
            errors.add(line);
        }
        // strace reports each new thread, and a full pipe would block the traced process.
        CompletableFuture.runAsync(
                () -> messages.lines().forEach(line -> {}), task -> new Thread(task, "strace-output").start());
    }

    public boolean isAttached() {
        return strace.isAlive();
    }

    @Override
    public void close() {
        // Unlike Process.destroy, this leaves the pipe open for the messages that strace prints while it detaches.
        strace.toHandle().destroy();
        strace.onExit().join();
    }
}
