package io.kvorum.testing;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/**
 * A server or another program that a test runs as a child process. Its output goes to a file, it can be sent signals, and it is killed when
 * this JVM exits. Thread-safe.
 */
public final class ChildProcess implements AutoCloseable {
    /** The exit status after {@link #kill}, except on Windows. */
    public static final int KILLED = 137;

    private static final Duration EXIT_TIMEOUT = Duration.ofSeconds(90);

    private final Process process;
    private final Path log;

    private ChildProcess(Process process, Path log) {
        this.process = process;
        this.log = log;
        killOnJvmExit(process);
    }

    /**
     * Starts a program.
     *
     * @param command the program and its arguments
     * @param directory its working directory
     * @param log the file for its standard output and standard error; overwritten if it exists
     * @param variables environment variables to add to those of this JVM
     * @throws UncheckedIOException if it cannot be started
     */
    public static ChildProcess start(List<String> command, Path directory, Path log, Map<String, String> variables) {
        ProcessBuilder builder = new ProcessBuilder(command)
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile());
        builder.environment().putAll(variables);
        try {
            return new ChildProcess(builder.start(), log);
        } catch (IOException failure) {
            throw new UncheckedIOException("cannot start " + command.get(0), failure);
        }
    }

    /**
     * Returns the command that runs the Kvorum server with this JVM's {@code java} and class path; append the server's flags. The server
     * has a 512 MiB heap, and exits even if this JVM is killed.
     */
    public static List<String> server() {
        return List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:+UseSerialGC",
                "-Xmx512m",
                "-XX:TieredStopAtLevel=1", // it runs for seconds, too briefly for C2 to pay off
                "--add-opens=java.base/java.lang.reflect=ALL-UNNAMED",
                "--add-opens=java.base/sun.nio.ch=ALL-UNNAMED",
                "--add-exports=java.base/jdk.internal.ref=ALL-UNNAMED",
                "--enable-native-access=ALL-UNNAMED",
                "-cp",
                classPath(),
                ChildServer.class.getName());
    }

    /** This JVM's class path with absolute entries, for a process in another working directory. */
    private static String classPath() {
        return Arrays.stream(System.getProperty("java.class.path").split(File.pathSeparator))
                .map(entry -> Path.of(entry).toAbsolutePath().toString())
                .collect(Collectors.joining(File.pathSeparator));
    }

    private static void killOnJvmExit(Process process) {
        Thread hook = new Thread(process::destroyForcibly, "kill-" + process.pid());
        Runtime.getRuntime().addShutdownHook(hook);
        process.onExit().thenRun(() -> {
            try {
                Runtime.getRuntime().removeShutdownHook(hook);
            } catch (IllegalStateException shuttingDown) {
                // The hook runs, and finds nothing to kill.
            }
        });
    }

    /** Returns all output so far. Also works after the process has exited. */
    public String log() {
        try {
            // Replaces malformed input: on Windows, programs write in the system's code page.
            return new String(Files.readAllBytes(log), StandardCharsets.UTF_8);
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    /** Returns the process ID. */
    public long pid() {
        return process.pid();
    }

    /** Returns whether the process has not exited. A paused process is alive. */
    public boolean isAlive() {
        return process.isAlive();
    }

    /** Sends SIGKILL and waits for the process to exit. Does nothing if it has already exited. */
    public void kill() {
        process.destroyForcibly();
        exitStatus();
    }

    /**
     * Sends SIGTERM and waits for the process to exit. On Windows, it kills the process.
     *
     * @return its exit status
     * @throws IllegalStateException if it does not exit within 90 seconds; the message includes its output
     */
    public int stop() {
        process.destroy();
        return exitStatus();
    }

    /**
     * Waits for the process to exit and returns its exit status.
     *
     * @throws IllegalStateException if it does not exit within 90 seconds; the message includes its output
     */
    public int exitStatus() {
        if (!endsWithin(EXIT_TIMEOUT)) {
            throw new IllegalStateException("process " + pid() + " did not exit in time:\n" + log());
        }
        return process.exitValue();
    }

    /**
     * Waits up to the time limit, and returns whether the process has exited.
     *
     * @throws IllegalStateException if this thread is interrupted
     */
    public boolean endsWithin(Duration limit) {
        return endsWithin(process, limit);
    }

    private static boolean endsWithin(Process process, Duration limit) {
        try {
            return process.waitFor(limit.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted", interrupted);
        }
    }

    /**
     * Sends a signal. Requires a POSIX shell, so it does not work on Windows.
     *
     * @param name the signal's name without SIG, such as STOP or CONT
     * @throws IllegalStateException if sending fails, for example because the process has exited
     */
    public void signal(String name) {
        try {
            // The shell has kill built in; minimal images lack the program.
            Process kill = new ProcessBuilder("sh", "-c", "kill \"$@\"", "sh", "-" + name, Long.toString(pid()))
                    .redirectErrorStream(true)
                    .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                    .start();
            if (!endsWithin(kill, EXIT_TIMEOUT) || kill.exitValue() != 0) {
                throw new IllegalStateException("cannot send " + name + " to process " + pid());
            }
        } catch (IOException failure) {
            throw new UncheckedIOException("cannot run kill", failure);
        }
    }

    /** Same as {@link #kill}. */
    @Override
    public void close() {
        kill();
    }
}
