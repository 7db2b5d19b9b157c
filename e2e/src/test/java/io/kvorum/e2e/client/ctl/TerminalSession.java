package io.kvorum.e2e.client.ctl;

import static org.assertj.core.api.Assertions.assertThat;

import io.kvorum.cli.Failure;
import io.kvorum.cli.Invocation;
import io.kvorum.cli.Output;
import io.kvorum.cli.Surroundings;
import io.kvorum.ctl.Program;
import io.kvorum.ctl.terminal.TerminalOwner;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PipedInputStream;
import java.io.PipedOutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jline.terminal.Size;
import org.jline.terminal.Terminal;
import org.jline.terminal.TerminalBuilder;

/** Runs the program at a terminal of this process: types, and waits for what appears. */
final class TerminalSession implements Surroundings, TerminalOwner, AutoCloseable {
    private static final long PATIENCE = TimeUnit.SECONDS.toNanos(20);

    private final PipedOutputStream keys = new PipedOutputStream();
    private final Shown shown = new Shown();
    private final Terminal terminal;
    private final CompletableFuture<Integer> status = new CompletableFuture<>();

    /** Everything that was written to the terminal and not looked at yet. */
    private static final class Shown extends OutputStream {
        private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        private int seen;

        @Override
        public synchronized void write(int single) {
            bytes.write(single);
            notifyAll();
        }

        @Override
        public synchronized void write(byte[] more, int from, int length) {
            bytes.write(more, from, length);
            notifyAll();
        }

        synchronized void await(String text) throws InterruptedException {
            long end = System.nanoTime() + PATIENCE;
            while (true) {
                String all = bytes.toString(StandardCharsets.UTF_8).replace("\r", "");
                int at = all.indexOf(text, seen);
                if (at >= 0) {
                    seen = at + text.length();
                    return;
                }
                long left = end - System.nanoTime();
                assertThat(left)
                        .as("waits for \"%s\" after: %s", text, all.substring(seen))
                        .isPositive();
                TimeUnit.NANOSECONDS.timedWait(this, left);
            }
        }
    }

    TerminalSession(Path home, String... arguments) throws IOException {
        this.terminal = TerminalBuilder.builder()
                .system(false)
                .streams(new PipedInputStream(keys), shown)
                .type("xterm")
                .size(new Size(100, 30))
                .encoding(StandardCharsets.UTF_8)
                .build();
        Output out = Output.standard(terminal.output());
        Invocation invocation = new Invocation(
                "kvorumctl",
                List.of(arguments),
                Map.of("HOME", home.toString(), "NO_COLOR", "1"),
                home,
                InputStream.nullInputStream(),
                out,
                Output.error(terminal.output(), out),
                this);
        Thread thread = new Thread(
                () -> {
                    try {
                        status.complete(Program.run(invocation));
                    } catch (RuntimeException | Error crash) {
                        status.completeExceptionally(crash);
                    }
                },
                "kvorumctl");
        thread.setDaemon(true);
        thread.start();
    }

    TerminalSession type(String text) throws IOException {
        keys.write(text.getBytes(StandardCharsets.UTF_8));
        keys.flush();
        return this;
    }

    /** Waits until this appears after what was seen before. */
    TerminalSession see(String text) throws InterruptedException {
        shown.await(text);
        return this;
    }

    int status() throws Exception {
        return status.get(PATIENCE, TimeUnit.NANOSECONDS);
    }

    @Override
    public Terminal terminal() {
        return terminal;
    }

    @Override
    public void onInterrupt(Interruption interruption) {
        // No signals here: Ctrl-C is a key.
    }

    @Override
    public boolean hasTerminal() {
        return true;
    }

    @Override
    public int columns() {
        return terminal.getWidth();
    }

    @Override
    public String askPassword(String prompt) {
        throw new IllegalStateException("not by the process: " + prompt);
    }

    @Override
    public int run(ProcessBuilder program) throws IOException, InterruptedException {
        return program.start().waitFor();
    }

    @Override
    public void end(Failure failure) {
        status.complete(failure.status());
    }

    @Override
    public void close() throws IOException {
        terminal.close();
    }
}
