package io.kvorum.server.offline;

import io.kvorum.server.directory.Occupancy;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** The directories in which an offline tool can create a member. They need not exist. */
public enum OutputDirectory {
    DATA,
    LOG;

    /** Why the directory cannot be used, as a clause for an error message; empty if it can. */
    public Optional<String> obstacleIn(Path directory) {
        if (Files.isRegularFile(directory)) {
            return Optional.of("it is a file");
        }
        try {
            Optional<Path> entry =
                    this == DATA ? Occupancy.ofDataDirectory(directory) : Occupancy.ofLogDirectory(directory);
            return entry.map(file -> "it contains " + file.getFileName());
        } catch (IOException unreadable) {
            return Optional.of(unreadable.toString());
        }
    }
}
