package io.kvorum.tck.search;

import io.kvorum.tck.DirectoryCopy;
import io.kvorum.tck.KilledProcess;
import io.kvorum.tck.search.WriterProgram.Message;
import java.io.BufferedReader;
import java.io.BufferedWriter;
import java.io.IOException;
import java.io.Serializable;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.BlockingDeque;
import java.util.concurrent.LinkedBlockingDeque;
import java.util.concurrent.TimeUnit;

/** A JVM that runs a {@link WriterProgram}, and that can be paused. */
final class WriterProcess implements AutoCloseable {
    private static final Path SHELL = Path.of("/bin/sh");
    /** Java cannot send SIGSTOP. The last command ensures that no paused process outlives the test's JVM. */
    private static final String SIGNALS =
            "trap '' INT HUP TERM; while read -r s; do kill -s $s $0; echo; done; kill -s KILL $0";

    private static final int OUTPUT_CHARS_MAX = 4_000;

    private final Path folder;
    private final Process jvm;
    private final Process shell;
    private final BlockingDeque<Message> messages = new LinkedBlockingDeque<>();

    static boolean isSupported() {
        return Files.isExecutable(SHELL);
    }

    WriterProcess(Subject<?> subject) {
        try {
            folder = Files.createTempDirectory("search");
            List<String> flags = List.of("-Xmx1g", "-Djava.io.tmpdir=" + folder);
            jvm = new ProcessBuilder(KilledProcess.command(flags, subject.getClass(), subject.contract()))
                    .redirectError(folder.resolve("errors").toFile())
                    .start();
            shell = new ProcessBuilder(SHELL.toString(), "-c", SIGNALS, Long.toString(jvm.pid()))
                    .redirectError(ProcessBuilder.Redirect.DISCARD)
                    .start();
        } catch (IOException failure) {
            throw new UncheckedIOException("cannot start the search's child process", failure);
        }
        Thread reader = new Thread(this::readMessages, "search-messages");
        reader.setDaemon(true);
        reader.start();
    }

    private void readMessages() {
        StringBuilder output = new StringBuilder();
        try (BufferedReader lines = jvm.inputReader(StandardCharsets.UTF_8)) {
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                if (line.contains(WriterProgram.PREFIX)) {
                    messages.add((Message) WriterProgram.decode(line));
                } else {
                    output.append(line).append('\n');
                }
            }
            output.append(new String(Files.readAllBytes(folder.resolve("errors")), StandardCharsets.UTF_8));
            output.append("exit status ").append(jvm.onExit().join().exitValue());
        } catch (IOException | RuntimeException failure) {
            output.append(failure);
        }
        messages.add(new Message.Exited(output.substring(Math.max(0, output.length() - OUTPUT_CHARS_MAX))));
    }

    void send(Serializable value) {
        try {
            writeLine(jvm, WriterProgram.encode(value));
        } catch (IOException exited) {
            // The next message says so.
        }
    }

    /** The program reports a hang of the plug-in itself, so a message always arrives. */
    Message receive() {
        try {
            return messages.take();
        } catch (InterruptedException interrupted) {
            throw interruption(interrupted);
        }
    }

    /** Returns whether a message is waiting to be received. */
    boolean awaitMessage(long nanoseconds) {
        try {
            Message message = messages.poll(nanoseconds, TimeUnit.NANOSECONDS);
            return message != null && messages.offerFirst(message);
        } catch (InterruptedException interrupted) {
            throw interruption(interrupted);
        }
    }

    private static IllegalStateException interruption(InterruptedException cause) {
        Thread.currentThread().interrupt();
        return new IllegalStateException("the search was interrupted", cause);
    }

    /** A system call that is in progress may still complete; {@link DirectoryCopy} allows for that. */
    void pause() {
        signal("STOP");
    }

    void resume() {
        signal("CONT");
    }

    private void signal(String name) {
        try {
            writeLine(shell, name);
            if (shell.getInputStream().read() < 0) {
                throw new IOException(SHELL + " has exited");
            }
        } catch (IOException failure) {
            throw new UncheckedIOException("cannot send SIG" + name + " to the search's child process", failure);
        }
    }

    private static void writeLine(Process process, String line) throws IOException {
        BufferedWriter writer = process.outputWriter(StandardCharsets.UTF_8);
        writer.write(line + "\n");
        writer.flush();
    }

    @Override
    public void close() {
        shell.toHandle().destroyForcibly();
        shell.onExit().join();
        jvm.destroyForcibly().onExit().join();
        DirectoryCopy.delete(folder);
    }
}
