package io.kvorum.cli.text;

import io.kvorum.spi.volume.VolumeFullException;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.NoSuchFileException;

/** Describes file errors. */
public final class FileProblem {
    private FileProblem() {}

    /** The file name, followed by the operating system's error message. */
    public static String text(String name, IOException problem) {
        return name + ": " + reason(problem);
    }

    /** The operating system's error message. */
    public static String reason(IOException problem) {
        if (problem instanceof VolumeFullException && problem.getCause() instanceof IOException cause) {
            return reason(cause);
        }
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
