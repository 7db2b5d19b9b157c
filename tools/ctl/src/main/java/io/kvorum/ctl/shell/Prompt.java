package io.kvorum.ctl.shell;

import io.kvorum.cli.Failure;
import io.kvorum.cli.Invocation;
import io.kvorum.ctl.server.Connection;
import io.kvorum.ctl.server.Server;
import io.kvorum.ctl.server.ServerPool;
import io.kvorum.ctl.terminal.OpenedTerminal;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jline.reader.Candidate;
import org.jline.reader.EndOfFileException;
import org.jline.reader.LineReader;
import org.jline.reader.LineReader.Option;
import org.jline.reader.LineReaderBuilder;
import org.jline.reader.UserInterruptException;
import org.jline.terminal.Terminal;
import org.jline.terminal.Terminal.Signal;

/** The interactive shell on a terminal. */
final class Prompt {
    private static final long JOIN_TIMEOUT_MILLIS = 5000;
    private static final int HISTORY_LINES = 10_000;

    /** Commands that only the shell has. */
    private static final Map<String, String> BUILT_INS = new LinkedHashMap<>();

    static {
        BUILT_INS.put("unwatch", "Cancels the watch with the given number, or all watches");
        BUILT_INS.put("exit", "Exits the shell, like Ctrl-D");
    }

    private final Commands commands;
    private final Invocation invocation;
    private final ServerPool pool;
    private final Watches watches = new Watches();

    Prompt(Commands commands, Invocation invocation, ServerPool pool) {
        this.commands = commands;
        this.invocation = invocation;
        this.pool = pool;
    }

    /** Reads and runs lines until the user exits, and returns the exit status. */
    int run() {
        try (OpenedTerminal opened = OpenedTerminal.of(invocation)) {
            Terminal terminal = opened.terminal();
            LineReader reader = reader(terminal);
            String prompt = String.join(",", commands.connection().endpoints()) + "> ";
            terminal.writer().println("Commands of " + invocation.program() + "; \"help\" lists them, Ctrl-D exits.");
            while (true) {
                try {
                    TypedLine line = TypedLine.of(reader.readLine(prompt));
                    if (!line.words().isEmpty() && Script.isEnd(line)) {
                        return 0;
                    }
                    if (!line.words().isEmpty()) {
                        execute(line, reader);
                    }
                } catch (UserInterruptException thrownAway) {
                    // Ctrl-C discards the line.
                } catch (EndOfFileException left) {
                    return 0;
                }
            }
        } catch (IOException unusable) {
            throw new Failure(Failure.ERROR, "the terminal cannot be used: " + unusable.getMessage());
        } finally {
            watches.end("");
        }
    }

    private LineReader reader(Terminal terminal) {
        Connection connection =
                commands.connection().connection().to(commands.connection().endpoints());
        Server server = pool.get(connection, () -> connection.open(false, null));
        Completions completions = new Completions(commands.root(), BUILT_INS, new KeyNames(server));
        LineReader reader = LineReaderBuilder.builder()
                .terminal(terminal)
                .appName("kvorumctl")
                .parser(new PromptParser())
                .history(new PromptHistory(commands))
                .completer((unused, line, candidates) -> {
                    for (Completions.Word word : completions.of(line.words())) {
                        String meaning = word.meaning().isEmpty() ? null : word.meaning();
                        candidates.add(
                                new Candidate(word.text(), word.text(), null, meaning, null, null, word.isWhole()));
                    }
                })
                .option(Option.DISABLE_EVENT_EXPANSION, true)
                .option(Option.INSERT_TAB, false)
                .variable(LineReader.SECONDARY_PROMPT_PATTERN, "> ")
                .variable(LineReader.HISTORY_FILE_SIZE, HISTORY_LINES)
                .build();
        Path history = PromptHistory.file(invocation);
        if (history != null) {
            reader.setVariable(LineReader.HISTORY_FILE, history);
        }
        return reader;
    }

    private void execute(TypedLine line, LineReader reader) {
        List<String> words = line.texts();
        Terminal terminal = reader.getTerminal();
        if (words.get(0).equals("unwatch")) {
            String message = watches.end(words.size() > 1 ? words.get(1) : "");
            if (!message.isEmpty()) {
                terminal.writer().println(message);
            }
        } else if (isWatch(words)) {
            watch(line, reader);
        } else {
            run(line, reader);
        }
    }

    /** Whether the line is a background watch. An interactive watch runs in the foreground, because it needs standard input. */
    private boolean isWatch(List<String> words) {
        return commands.choose(words).command().name().equals("watch")
                && !words.contains("-i")
                && !words.contains("--interactive")
                && !words.contains("--help")
                && !words.contains("-h");
    }

    private void run(TypedLine line, LineReader reader) {
        Terminal terminal = reader.getTerminal();
        ForegroundCommand command = command(terminal, terminal.output());
        Terminal.SignalHandler before = terminal.handle(Signal.INT, signal -> command.interrupt());
        try {
            Thread thread = command.start("command", (out, error, process) -> {
                try {
                    commands.run(line, command.answers(), out, error, process);
                } catch (UserInterruptException ended) {
                    command.interrupt();
                }
            });
            while (thread.isAlive() && !command.isInterrupted()) {
                thread.join(JOIN_TIMEOUT_MILLIS);
            }
            thread.join(JOIN_TIMEOUT_MILLIS);
        } catch (InterruptedException ended) {
            command.interrupt();
        } finally {
            terminal.handle(Signal.INT, before);
        }
    }

    /** Starts a background watch, whose events appear above the line that is being typed. */
    private void watch(TypedLine line, LineReader reader) {
        ForegroundCommand command = command(reader.getTerminal(), new AbovePromptStream(reader));
        int number = watches.add(String.join(" ", line.texts()), command);
        reader.getTerminal().writer().println("watch " + number + " started; \"unwatch " + number + "\" cancels it");
        command.start("watch " + number, (out, error, process) -> {
            commands.run(line, InputStream.nullInputStream(), out, error, process);
            watches.remove(number);
        });
    }

    private ForegroundCommand command(Terminal terminal, OutputStream output) {
        return new ForegroundCommand(invocation.process(), pool, terminal, output);
    }

    /** Prints whole lines above the prompt. */
    private static final class AbovePromptStream extends OutputStream {
        private final LineReader reader;
        private final ByteArrayOutputStream line = new ByteArrayOutputStream();

        AbovePromptStream(LineReader reader) {
            this.reader = reader;
        }

        @Override
        public synchronized void write(int single) {
            line.write(single);
        }

        @Override
        public synchronized void write(byte[] bytes, int from, int length) {
            line.write(bytes, from, length);
        }

        @Override
        public synchronized void flush() {
            String text = line.toString(StandardCharsets.UTF_8);
            if (text.endsWith("\n")) {
                line.reset();
                reader.printAbove(text.substring(0, text.length() - 1));
            }
        }
    }
}
