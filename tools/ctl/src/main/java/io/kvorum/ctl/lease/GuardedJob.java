package io.kvorum.ctl.lease;

import io.kvorum.ctl.lease.Watchdog.Message;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** The processes that run under a lock, and the {@link Watchdog} that terminates them. Thread-safe. */
final class GuardedJob implements AutoCloseable {
    /** The user's options are meant for the tool; an agent or a second collector would keep the watchdog from starting. */
    private static final List<String> JVM_VARIABLES = List.of("JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS");

    /** The time that the watchdog gets to exit, in addition to the job's grace period. */
    private static final Duration EXIT_TIME = Duration.ofSeconds(2);

    private final Process watchdog;
    private final DataOutputStream messages;
    private final Supplier<Duration> remaining;
    private final Duration grace;

    /** Terminated only after the watchdog has had its turn, because many programs take a second SIGTERM as an order to skip their cleanup. */
    private final ProcessTree processes;

    private GuardedJob(Process watchdog, Supplier<Duration> remaining, Duration grace, String marker) {
        this.watchdog = watchdog;
        this.messages = new DataOutputStream(watchdog.getOutputStream());
        this.remaining = remaining;
        this.grace = grace;
        this.processes = new ProcessTree(grace, marker);
    }

    /**
     * Starts the watchdog, and returns when it knows the deadline.
     *
     * @param remaining returns the time until the lease's local deadline
     * @param grace the time between SIGTERM and SIGKILL
     * @param marker as for {@link ProcessTree}
     */
    static GuardedJob prepare(Supplier<Duration> remaining, Duration grace, String marker) throws IOException {
        GuardedJob job = new GuardedJob(startWatchdog(), remaining, grace, marker);
        byte[] markerBytes = marker.getBytes(StandardCharsets.UTF_8);
        job.messages.writeLong(grace.toNanos());
        job.messages.writeInt(markerBytes.length);
        job.messages.write(markerBytes);
        job.messages.flush();
        if (!job.respond()) {
            job.close();
            throw new IOException("it exited at once");
        }
        Thread responder = new Thread(job::respondUntilExit, "watchdog");
        responder.setDaemon(true);
        responder.start();
        return job;
    }

    private static Process startWatchdog() throws IOException {
        Path classes = Path.of(URI.create(Watchdog.class
                .getProtectionDomain()
                .getCodeSource()
                .getLocation()
                .toString()));
        ProcessBuilder builder = new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx32m",
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-XX:-UsePerfData",
                "-cp",
                classes.toString(),
                Watchdog.class.getName());
        JVM_VARIABLES.forEach(builder.environment()::remove);
        return builder.redirectError(ProcessBuilder.Redirect.INHERIT).start();
    }

    private void respondUntilExit() {
        boolean isRunning = true;
        while (isRunning) {
            isRunning = respond();
        }
    }

    /** Responds to the next request. Returns false if the watchdog has exited. */
    private boolean respond() {
        try {
            InputStream requests = watchdog.getInputStream();
            for (int next = requests.read(); next >= 0; next = requests.read()) {
                if (next == Watchdog.REQUEST) {
                    send(Message.REMAINING, remaining.get().toNanos());
                    return true;
                }
            }
            return false;
        } catch (IOException closed) {
            return false;
        }
    }

    @SuppressWarnings("EnumOrdinal") // Both processes run the same classes.
    private synchronized void send(Message message, long value) {
        try {
            messages.writeByte(message.ordinal());
            messages.writeLong(value);
            messages.flush();
        } catch (IOException exited) {
            // The watchdog's exit status tells whether it has terminated the job.
        }
    }

    void started(ProcessHandle process) {
        processes.add(process);
        send(Message.STARTED, process.pid());
    }

    /** Dismisses the watchdog after the job has exited. Returns false if the watchdog has terminated the job. */
    boolean finish() {
        send(Message.FINISHED, 0);
        return !awaitTermination();
    }

    /** Returns when all processes of the job have exited or were killed. */
    void terminate() {
        send(Message.LOST, 0);
        awaitTermination();
        processes.terminate();
    }

    /** Waits for the watchdog's exit, and returns whether it has terminated the job. */
    private boolean awaitTermination() {
        return watchdog.onExit()
                .thenApply(exited -> exited.exitValue() == Watchdog.TERMINATED)
                .completeOnTimeout(false, grace.plus(EXIT_TIME).toMillis(), TimeUnit.MILLISECONDS)
                .join();
    }

    @Override
    public void close() {
        watchdog.destroyForcibly();
    }
}
