package io.kvorum.server.directory;

import io.kvorum.server.config.Release;
import io.kvorum.spi.NewerDataException;
import java.nio.file.Path;
import java.util.Optional;

/** What the operator is told when a directory holds something that came with a later release, whichever part has met it. */
public final class NewerData {
    private NewerData() {}

    /** One sentence with the release to start; empty if {@code failure} is about something else. */
    public static Optional<String> sentence(Throwable failure, Path directory) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof NewerDataException) {
                // This one may have run here, too, before others of its cluster were newer.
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
