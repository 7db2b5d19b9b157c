package io.kvorum.ctl.session;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.NoSuchFileException;

/** Says what is wrong with a file. */
public final class FileProblem {
    private FileProblem() {}

    /** The name, and what the system says of it. */
    public static String text(String name, IOException problem) {
        return name + ": " + reason(problem);
    }

    /** What the system says. */
    public static String reason(IOException problem) {
        if (problem instanceof NoSuchFileException) {
            return "no such file or directory";
        }
        if (problem instanceof AccessDeniedException) {
            return "permission denied";
        }
        String reason = problem instanceof java.nio.file.FileSystemException system && system.getReason() != null
                ? system.getReason()
                : String.valueOf(problem.getMessage());
        return reason.substring(0, Math.min(1, reason.length())).toLowerCase(java.util.Locale.ROOT)
                + reason.substring(Math.min(1, reason.length()));
    }
}
