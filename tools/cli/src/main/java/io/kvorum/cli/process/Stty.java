package io.kvorum.cli.process;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/** Reads and changes the settings of the terminal on standard input. */
final class Stty {
    private Stty() {}

    /** Runs {@code stty} and returns its output; null if standard input is not a terminal or {@code stty} cannot be run. */
    static @Nullable String run(String argument) {
        try {
            Process stty = new ProcessBuilder("stty", argument)
                    .redirectInput(ProcessBuilder.Redirect.INHERIT)
                    .redirectError(ProcessBuilder.Redirect.DISCARD)
                    .start();
            String output = new String(stty.getInputStream().readAllBytes(), StandardCharsets.US_ASCII);
            return stty.onExit().join().exitValue() == 0 ? output.strip() : null;
        } catch (IOException missing) {
            return null;
        }
    }
}
