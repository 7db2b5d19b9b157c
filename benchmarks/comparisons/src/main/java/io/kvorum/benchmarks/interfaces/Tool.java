package io.kvorum.benchmarks.interfaces;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import com.google.common.base.Preconditions;
import com.google.common.base.Splitter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * Runs the commands of a program, and times each as a whole process under its name.
 *
 * @param program its path and the flags that all commands get
 * @param directory for the files of standard input and output
 */
record Tool(List<String> program, Path directory, Timer timer) {
    private static final long POLL_MILLISECONDS = 5;

    /** Tells from a command's output so far whether it has done its work. */
    interface Condition {
        boolean holds(Path output) throws IOException;
    }

    /** Runs a command such as {@code lease grant}, which must succeed, and returns its output. */
    String run(String command, Object... arguments) throws Exception {
        return feed("", command, arguments);
    }

    /** The same with a standard input. */
    String feed(String input, String command, Object... arguments) throws Exception {
        ProcessBuilder builder = builder(input, command, arguments);
        long begun = System.nanoTime();
        Process process = builder.start();
        if (!process.waitFor(Store.TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
            process.destroyForcibly();
        }
        int status = process.waitFor();
        double seconds = (System.nanoTime() - begun) / 1e9;
        String output = read();
        Preconditions.checkState(status == 0, "%s exited with status %s: %s", command, status, output);
        timer.add(command, seconds);
        return output;
    }

    /** Times a command that does not exit by itself until the condition holds, and then terminates it. */
    void runUntil(Condition done, String command, Object... arguments) throws Exception {
        ProcessBuilder builder = builder("", command, arguments);
        long begun = System.nanoTime();
        Process process = builder.start();
        try {
            while (!done.holds(output())) {
                boolean late = System.nanoTime() - begun > TimeUnit.SECONDS.toNanos(Store.TIMEOUT_SECONDS);
                if (process.waitFor(POLL_MILLISECONDS, TimeUnit.MILLISECONDS) || late) {
                    throw new IllegalStateException(command + " has not finished its work: " + read());
                }
            }
            timer.add(command, (System.nanoTime() - begun) / 1e9);
        } finally {
            process.destroy();
            process.waitFor(10, TimeUnit.SECONDS);
            process.destroyForcibly();
        }
    }

    /** Holds once the output contains the text. */
    static Condition prints(String text) {
        return output -> Files.readString(output, ISO_8859_1).contains(text);
    }

    private ProcessBuilder builder(String input, String command, Object... arguments) throws IOException {
        List<String> words = new ArrayList<>(program);
        words.addAll(Splitter.on(' ').splitToList(command));
        Stream.of(arguments).map(Object::toString).forEach(words::add);
        ProcessBuilder builder = new ProcessBuilder(words)
                .redirectInput(
                        Files.writeString(directory.resolve("input"), input).toFile())
                .redirectErrorStream(true)
                .redirectOutput(output().toFile());
        // These variables may name a live cluster.
        builder.environment().keySet().removeIf(name -> name.matches("(ETCD|KVORUM)(CTL|UTL)_.*"));
        return builder;
    }

    private Path output() {
        return directory.resolve("output");
    }

    private String read() throws IOException {
        return Files.readString(output(), ISO_8859_1);
    }
}
