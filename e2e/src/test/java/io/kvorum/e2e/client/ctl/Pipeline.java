package io.kvorum.e2e.client.ctl;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Runs a command line one command after the other: etcdctl in this process, all others by a shell. A line with more than pipes goes to a
 * shell as a whole, and etcdctl is a process of its own then.
 */
final class Pipeline {
    /** Exit status of a command that was still running at its limit. */
    static final int TIMEOUT = -2;

    private Pipeline() {}

    record Result(String out, String error, int status) {}

    static Result run(String line, String input, Map<String, String> environment, Path folder, long seconds) {
        List<String> commands = commands(line);
        byte[] piped = input.getBytes(StandardCharsets.UTF_8);
        ByteArrayOutputStream error = new ByteArrayOutputStream();
        int status = 0;
        for (String command : commands) {
            ByteArrayOutputStream out = new ByteArrayOutputStream();
            Optional<ShellWords> words = ShellWords.parse(command);
            if (words.isPresent()) {
                Map<String, String> variables = new HashMap<>(environment);
                variables.putAll(words.get().variables());
                RunningCommand running = new RunningCommand(
                        words.get().arguments(),
                        variables,
                        folder,
                        new ByteArrayInputStream(piped),
                        out,
                        words.get().errorsToOutput() ? out : error,
                        List.of());
                try {
                    status = running.status(seconds);
                } catch (TimeoutException late) {
                    Result printed = new Result(text(out), text(error), TIMEOUT);
                    running.abandon();
                    return printed;
                }
            } else {
                status = shell(command, piped, environment, folder, out, error);
            }
            piped = out.toByteArray();
        }
        return new Result(new String(piped, StandardCharsets.UTF_8), text(error), status);
    }

    private static String text(ByteArrayOutputStream bytes) {
        return bytes.toString(StandardCharsets.UTF_8);
    }

    /** Split at pipes outside of quotes, unless there is more for a shell to do. */
    private static List<String> commands(String line) {
        List<String> commands = new ArrayList<>();
        int begin = 0;
        char quote = 0;
        for (int i = 0; i < line.length(); i++) {
            char character = line.charAt(i);
            if (quote != 0) {
                quote = character == quote ? 0 : quote;
            } else if (character == '"' || character == '\'') {
                quote = character;
            } else if (character == ';' || character == '$') {
                return List.of(line);
            } else if (character == '|') {
                commands.add(line.substring(begin, i));
                begin = i + 1;
            }
        }
        commands.add(line.substring(begin));
        return commands;
    }

    private static int shell(
            String command,
            byte[] input,
            Map<String, String> environment,
            Path folder,
            ByteArrayOutputStream out,
            ByteArrayOutputStream error) {
        try {
            Path in = Files.createTempFile(folder, "in", "");
            Path printed = Files.createTempFile(folder, "out", "");
            Path errors = Files.createTempFile(folder, "error", "");
            Files.write(in, input);
            ProcessBuilder builder = new ProcessBuilder("bash", "-c", command)
                    .directory(folder.toFile())
                    .redirectInput(in.toFile())
                    .redirectOutput(printed.toFile())
                    .redirectError(errors.toFile());
            builder.environment().clear();
            builder.environment().putAll(environment);
            Process process = builder.start();
            if (!process.waitFor(90, TimeUnit.SECONDS)) {
                process.destroyForcibly();
                throw new AssertionError("it does not end: " + command);
            }
            out.writeBytes(Files.readAllBytes(printed));
            error.writeBytes(Files.readAllBytes(errors));
            return process.exitValue();
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(interrupted);
        }
    }
}
