package io.kvorum.ctl.session;

import io.kvorum.cli.CommandLine;
import io.kvorum.cli.Failure;

/** Parses {@code --consistency}. */
public final class Consistency {
    private Consistency() {}

    /** Whether {@code --consistency} selects a serializable read, which one server serves locally. */
    public static boolean isSerializable(CommandLine line) {
        return switch (line.text("consistency")) {
            case "s" -> true;
            case "l" -> false;
            default ->
                throw new Failure(Failure.BAD_FEATURE, "unknown consistency flag \"" + line.text("consistency") + "\"");
        };
    }
}
