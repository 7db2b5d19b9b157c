package io.kvorum.e2e.client.ctl;

import static org.assertj.core.api.Assertions.assertThat;

import io.kvorum.server.Kvorum;
import io.kvorum.testing.Await;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** T183: the program of {@code lock} starts only with the lock, which is not given back before it ends. */
final class LockCommandIT {
    private static final long LIMIT_SECONDS = 90;
    private static final String UNTIL_DELETED = "touch running; while [ -e running ]; do sleep 0.1; done";

    @TempDir
    Path directory;

    private final Kvorum server = Kvorum.embedded().inMemory().port(0).start();
    private final ByteArrayOutputStream printed = new ByteArrayOutputStream();
    private final Map<String, String> environment = Map.of(
            "ETCDCTL_ENDPOINTS",
            server.clientEndpoint(),
            "ETCDCTL_COMMAND_TIMEOUT",
            "60s",
            "PATH",
            System.getenv().getOrDefault("PATH", ""));

    private final List<Process> processes = new ArrayList<>();

    @AfterEach
    void stop() {
        processes.forEach(Process::destroyForcibly);
        server.close();
    }

    @Test
    void aWaiterWhoseLeaseHasEndedDoesNotRunItsProgram() throws Exception {
        run("put job/holder x");
        RunningCommand waiter = lock("touch ran");
        Await.until(() -> "a waiter", () -> queue().size() == 2);
        run("lease revoke " + queue().get(1).substring("job/".length()));
        run("del job/holder");

        assertThat(waiter.status(LIMIT_SECONDS)).isOne();
        assertThat(printed.toString(StandardCharsets.UTF_8)).isEqualTo("Error: mutex: session is expired\n");
        assertThat(directory.resolve("ran")).doesNotExist();
    }

    @Test
    void afterASignalTheLockIsKeptUntilTheProgramHasEnded() throws Exception {
        Path running = directory.resolve("running");
        RunningCommand holder = lock("touch running; while [ -e running ]; do sleep 0.1; done; exit 7");
        Await.until(() -> "the program", () -> Files.exists(running));
        Thread signal = new Thread(holder::interrupt);
        signal.start();
        Await.until(() -> "the signal's handler", () -> signal.getState() != Thread.State.RUNNABLE);
        assertThat(queue()).hasSize(1);

        Files.delete(running);
        assertThat(holder.status(LIMIT_SECONDS)).isEqualTo(7);
        assertThat(queue()).isEmpty();
    }

    /** The output is complete only when every process that has inherited it has exited. */
    @Test
    void aHolderThatIsCutOffTerminatesItsProgramAndTheDescendants() throws Exception {
        try (BreakableProxy network = new BreakableProxy(server.clientEndpoint())) {
            RunningCommand holder = lock("(trap '' TERM; " + UNTIL_DELETED + ") & wait", network.endpoint(), 4);
            Await.until(() -> "the program", () -> Files.exists(directory.resolve("running")));
            network.goDown();

            assertThat(holder.status(LIMIT_SECONDS)).isOne();
            assertThat(printed.toString(StandardCharsets.UTF_8))
                    .contains("lost the lock while the command was running");
        }
    }

    @Test
    void aProgramThatExitsCleanlyAfterTheLossHasStillFailed() throws Exception {
        RunningCommand holder = lock("trap 'touch cleaned; exit 0' TERM; " + UNTIL_DELETED);
        Await.until(() -> "the program", () -> Files.exists(directory.resolve("running")));
        run("lease revoke " + queue().get(0).substring("job/".length()));

        assertThat(holder.status(LIMIT_SECONDS)).isOne();
        assertThat(directory.resolve("cleaned")).exists();
    }

    @Test
    void aShortOutageDoesNotTerminateTheProgram() throws Exception {
        try (BreakableProxy network = new BreakableProxy(server.clientEndpoint())) {
            RunningCommand holder = lock(UNTIL_DELETED, network.endpoint(), 600);
            Await.until(() -> "the program", () -> Files.exists(directory.resolve("running")));
            network.goDown();
            Await.until(() -> "attempts to reconnect", () -> network.rejected() >= 2);
            network.comeBack();
            Files.delete(directory.resolve("running"));

            assertThat(holder.status(LIMIT_SECONDS)).isZero();
            assertThat(queue()).isEmpty();
        }
    }

    /** The worker has lost its parent and ignores SIGTERM. */
    @Test
    void theProgramEndsIfOnlyTheToolIsKilled() throws Exception {
        Process tool =
                startTool("( (trap '' TERM; " + UNTIL_DELETED + ") & ); while [ -e etcdctl ]; do sleep 0.1; done");

        tool.toHandle().destroyForcibly();

        assertThat(completeOutput()).contains("the command was terminated");
    }

    @Test
    void theProgramEndsWhileTheToolIsPaused() throws Exception {
        Process tool = startTool("trap 'exit 0' TERM; " + UNTIL_DELETED);

        signal("STOP", tool);
        // A child that has exited stays in the process table, without a command, until the tool resumes.
        Await.until(
                () -> "the program's end",
                () -> tool.children().allMatch(child -> child.info().command().isEmpty()));
        signal("CONT", tool);

        assertThat(completeOutput()).contains("lost the lock");
        assertThat(tool.waitFor()).isOne();
    }

    /** A terminal or a service manager signals all processes, and may kill the tool later. */
    @Test
    void aSignalToAllProcessesDoesNotEndTheProtection() throws Exception {
        Process tool = startTool("trap '' TERM; " + UNTIL_DELETED);

        tool.children().forEach(ProcessHandle::destroy);
        tool.toHandle().destroyForcibly();

        assertThat(completeOutput()).contains("the command was terminated");
    }

    /** Runs the tool as a process, and waits for its program. {@code cat} ends when no process has the output open any more. */
    private Process startTool(String script) throws IOException {
        ProcessOfItsOwn.install(directory);
        ProcessBuilder builder = new ProcessBuilder("./etcdctl", "lock", "--ttl=10", "job", "--", "sh", "-c", script)
                .directory(directory.toFile())
                .redirectErrorStream(true);
        builder.environment().putAll(environment);
        processes.addAll(ProcessBuilder.startPipeline(List.of(builder, new ProcessBuilder("cat"))));
        Await.until(() -> "the program", () -> Files.exists(directory.resolve("running")));
        return processes.get(0);
    }

    /** Waits until the tool, its program and all their descendants have exited. */
    private String completeOutput() throws Exception {
        Process cat = processes.get(1);
        assertThat(cat.waitFor(LIMIT_SECONDS, TimeUnit.SECONDS))
                .as("all processes have exited")
                .isTrue();
        return new String(cat.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    }

    private static void signal(String name, Process process) throws Exception {
        assertThat(new ProcessBuilder("sh", "-c", "kill -" + name + " " + process.pid())
                        .start()
                        .waitFor())
                .isZero();
    }

    private RunningCommand lock(String script) {
        return lock(script, server.clientEndpoint(), 600);
    }

    private RunningCommand lock(String script, String endpoint, int ttl) {
        Map<String, String> variables = new HashMap<>(environment);
        variables.put("ETCDCTL_ENDPOINTS", endpoint);
        return new RunningCommand(
                List.of("lock", "--ttl=" + ttl, "job", "--", "sh", "-c", script),
                variables,
                directory,
                InputStream.nullInputStream(),
                printed,
                printed,
                List.of());
    }

    private List<String> queue() {
        return run("get --prefix job/ --keys-only --sort-by=CREATE")
                .lines()
                .filter(line -> !line.isEmpty())
                .toList();
    }

    private String run(String command) {
        Pipeline.Result result = Pipeline.run("etcdctl " + command, "", environment, directory, LIMIT_SECONDS);
        assertThat(result.status()).as(result.error()).isZero();
        return result.out();
    }
}
