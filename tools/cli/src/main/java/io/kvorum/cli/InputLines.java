package io.kvorum.cli;

import io.kvorum.cli.text.Text;
import io.kvorum.host.FileText;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/** Reads lines of standard input, and no byte beyond them. Skips a byte order mark, and preserves bytes that are not valid UTF-8. */
public final class InputLines {
    private static final List<String> UTF_16_MARKS = List.of("\u00FF\u00FE", "\u00FE\u00FF");

    private static final long SILENCE_SECONDS = 1;

    private final InputStream in;
    private boolean isFirst = true;

    public InputLines(InputStream in) {
        this.in = in;
    }

    /**
     * Returns the next line without its line feed; null at the end of the input.
     *
     * @throws Failure if the input is unreadable or in UTF-16
     */
    public @Nullable String next() {
        return read(false);
    }

    /**
     * Like {@link #next}, but drops a last line without a line feed, which may have been cut off.
     *
     * @throws Failure also if that would drop lines that end with a carriage return alone
     */
    public @Nullable String nextComplete() {
        return read(true);
    }

    /**
     * Returns the next line that is not blank, for a caller that expects none; null at the end of the input. A program may keep the pipe
     * open while it waits for the result, so a second of silence also counts as the end. Do not read the input afterwards.
     */
    public @Nullable String trailingText() {
        ByteArrayOutputStream line = new ByteArrayOutputStream();
        try {
            for (int next = readUnlessSilent(); next >= 0; next = readUnlessSilent()) {
                if (next != '\n') {
                    line.write(next);
                } else if (Text.of(line.toByteArray()).isBlank()) {
                    line.reset();
                } else {
                    break;
                }
            }
        } catch (IOException | ExecutionException | InterruptedException failure) {
            throw new Failure(Failure.INVALID_INPUT, "cannot read standard input: " + failure.getMessage());
        }
        String text = Text.of(line.toByteArray());
        return text.isBlank() ? null : text;
    }

    private int readUnlessSilent() throws IOException, ExecutionException, InterruptedException {
        if (in.available() > 0) {
            return in.read();
        }
        FutureTask<Integer> read = new FutureTask<>(in::read);
        Thread reader = new Thread(read, "standard input");
        reader.setDaemon(true);
        reader.start();
        try {
            return read.get(SILENCE_SECONDS, TimeUnit.SECONDS);
        } catch (TimeoutException silent) {
            return -1;
        }
    }

    private @Nullable String read(boolean onlyComplete) {
        ByteArrayOutputStream line = new ByteArrayOutputStream();
        try {
            int next = in.read();
            while (next >= 0 && next != '\n') {
                line.write(next);
                next = in.read();
            }
            if (next < 0 && onlyComplete) {
                rejectCarriageReturns(line.toString(StandardCharsets.ISO_8859_1));
            }
            return next < 0 && (onlyComplete || line.size() == 0) ? null : decode(line.toByteArray());
        } catch (IOException unreadable) {
            throw new Failure(Failure.INVALID_INPUT, "cannot read standard input: " + unreadable.getMessage());
        }
    }

    private void rejectCarriageReturns(String dropped) {
        int first = dropped.indexOf('\r');
        // After other lines, a final carriage return is a CRLF that was cut off.
        if (first >= 0 && (isFirst || first < dropped.length() - 1)) {
            throw new Failure(
                    Failure.INVALID_INPUT, "standard input has CR-only line endings; save it with LF or CRLF");
        }
    }

    private String decode(byte[] line) {
        if (!isFirst) {
            return Text.of(line);
        }
        isFirst = false;
        if (line.length >= 2 && UTF_16_MARKS.contains(new String(line, 0, 2, StandardCharsets.ISO_8859_1))) {
            throw new Failure(Failure.INVALID_INPUT, "standard input is in UTF-16; save it as UTF-8");
        }
        return FileText.withoutByteOrderMark(Text.of(line));
    }
}
