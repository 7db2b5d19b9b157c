package io.kvorum.ctl.shell;

import io.kvorum.cli.text.Text;
import java.io.InputStream;
import org.jline.reader.EndOfFileException;
import org.jline.reader.LineReader;
import org.jline.reader.LineReader.Option;
import org.jline.reader.LineReaderBuilder;
import org.jline.reader.UserInterruptException;
import org.jline.terminal.Terminal;
import org.jspecify.annotations.Nullable;

/**
 * Reads a shell command's input from the user: standard input, line by line until Ctrl-D, and passwords. None of it is saved in the
 * history.
 */
final class AnswerReader extends InputStream {
    private final LineReader reader;
    private byte[] line = {};
    private int at;
    private boolean isEnded;

    AnswerReader(Terminal terminal) {
        this.reader = LineReaderBuilder.builder()
                .terminal(terminal)
                .option(Option.DISABLE_EVENT_EXPANSION, true)
                .option(Option.INSERT_TAB, true)
                .variable(LineReader.DISABLE_HISTORY, true)
                .variable(LineReader.DISABLE_COMPLETION, true)
                .build();
    }

    /** Prompts without echo; null after Ctrl-C or Ctrl-D. */
    @Nullable
    String password(String prompt) {
        try {
            return reader.readLine(prompt, '\0');
        } catch (UserInterruptException | EndOfFileException none) {
            return null;
        }
    }

    @Override
    public int read() {
        if (at == line.length && !next()) {
            return -1;
        }
        return line[at++] & 0xff;
    }

    @Override
    public int read(byte[] bytes, int from, int length) {
        if (length == 0) {
            return 0;
        }
        if (at == line.length && !next()) {
            return -1;
        }
        int number = Math.min(length, line.length - at);
        System.arraycopy(line, at, bytes, from, number);
        at += number;
        return number;
    }

    private boolean next() {
        if (isEnded) {
            return false;
        }
        try {
            line = Text.bytes(reader.readLine("") + "\n");
            at = 0;
            return true;
        } catch (EndOfFileException end) {
            isEnded = true;
            return false;
        }
    }
}
