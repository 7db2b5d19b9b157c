package io.kvorum.e2e.client.ctl;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.kvorum.e2e.fixtures.transcript.Command;
import io.kvorum.e2e.fixtures.transcript.Comparison;
import io.kvorum.e2e.fixtures.transcript.Launcher;
import io.kvorum.e2e.fixtures.transcript.Step.Output;
import io.kvorum.e2e.fixtures.transcript.Step.Run;
import io.kvorum.e2e.fixtures.transcript.TranscriptRunner;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PipedInputStream;
import java.io.PipedOutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/** Runs the etcdctl commands of a transcript with {@code kvorumctl} in this JVM, in the working directory {@code folder}. */
record InProcessLauncher(Path folder) implements Launcher {
    private static final long LIMIT_SECONDS = 20;
    private static final String TIMEOUT = "TIMEOUT";

    /**
     * @param replacements maps recorded addresses, and other words, to those of this run; later changes take effect
     * @param watchers returns the server's current number of watchers
     */
    static TranscriptRunner runner(Path folder, Map<String, String> replacements, LongSupplier watchers)
            throws IOException {
        Path bin = folder.resolve("bin");
        ProcessOfItsOwn.install(bin);
        Comparison comparison = new Comparison(text -> replace(text, replacements), Calm::text, Calm::withoutLog);
        return new TranscriptRunner(new InProcessLauncher(folder), comparison, watchers)
                .variable("PATH", bin + ":" + System.getenv("PATH"));
    }

    private static String replace(String text, Map<String, String> replacements) {
        String replaced = text;
        for (Map.Entry<String, String> replacement : replacements.entrySet()) {
            replaced = replaced.replace(replacement.getKey(), replacement.getValue());
        }
        return replaced;
    }

    @Override
    public Duration timeLimit() {
        return Duration.ofSeconds(LIMIT_SECONDS);
    }

    @Override
    public Optional<String> commandTimeout(String command, boolean expires) {
        if (command.matches("(?i).*debug.*")) {
            // The debug output shows the timeout.
            return Optional.empty();
        }
        // The default is too short on a busy machine, and wastes time if no response can arrive.
        return Optional.of(expires ? "2s" : command.contains(":19999") ? "1s" : "60s");
    }

    @Override
    public Command start(String line, Map<String, String> environment, List<String> passwords) {
        List<String> arguments = ShellWords.parse(line).orElseThrow().arguments();
        PipedOutputStream input = new PipedOutputStream();
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        ByteArrayOutputStream error = new ByteArrayOutputStream();
        try {
            RunningCommand command = new RunningCommand(
                    arguments,
                    environment,
                    folder,
                    new PipedInputStream(input),
                    out,
                    passwords.isEmpty() ? error : out,
                    passwords);
            Supplier<Output> state = () -> {
                String exit = command.isAlive() ? Command.RUNNING : exit(command.exitStatus());
                return new Output(out.toString(UTF_8), error.toString(UTF_8), exit);
            };
            return new Command(input, state, command::interrupt, command::abandon);
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    @Override
    public Output run(String line, Map<String, String> environment, Run step) {
        long seconds = step.output().exit().equals(TIMEOUT) ? 1 : LIMIT_SECONDS;
        Pipeline.Result result = Pipeline.run(line, step.input(), environment, folder, seconds);
        return new Output(result.out(), result.error(), exit(result.status()));
    }

    private static String exit(int status) {
        return switch (status) {
            case RunningCommand.BY_SIGNAL -> Command.BY_SIGNAL;
            case Pipeline.TIMEOUT -> TIMEOUT;
            default -> Integer.toString(status);
        };
    }
}
