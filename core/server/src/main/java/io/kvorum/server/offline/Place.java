package io.kvorum.server.offline;

import java.nio.file.Path;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Where a member's data are.
 *
 * @param directory the data directory
 * @param log where the log is if it is not in there, as {@code --wal-dir} says; else null
 * @param patience how long to wait for another process that uses them; zero for ever
 */
public record Place(Path directory, @Nullable Path log, Duration patience) {}
