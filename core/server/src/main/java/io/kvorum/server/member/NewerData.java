package io.kvorum.server.member;

import io.kvorum.server.config.Release;
import io.kvorum.server.directory.DataDirectory;
import io.kvorum.spi.NewerDataException;
import java.nio.file.Path;
import java.util.Optional;

/** Builds the error message for a directory with data from a later release, whichever plug-in has detected it. */
public final class NewerData {
    private NewerData() {}

    /** A message that names the release to start; empty if {@code failure} has another cause. */
    public static Optional<String> sentence(Throwable failure, Path directory) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof NewerDataException) {
                // The last release here may be this one, if it ran before other members were upgraded.
                String release = DataDirectory.lastRelease(directory)
                        .filter(last -> !last.equals(Release.own()))
                        .map(last -> "start " + last + ", which last ran in " + directory + ", or a newer release")
                        .orElse("start the release that wrote it, or a newer one");
                return Optional.of(cause.getMessage() + ": " + release);
            }
        }
        return Optional.empty();
    }
}
