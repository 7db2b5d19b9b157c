package io.kvorum.replication.driver.log;

import io.kvorum.replication.log.HardState;
import io.kvorum.replication.log.LogEntry;
import io.kvorum.replication.outcome.SnapshotNote;
import java.util.List;
import java.util.Optional;

/** A part of {@link io.kvorum.replication.outcome.Ready} on its way to the log. */
public record StoreBatch(long sequence, HardState hardState, List<LogEntry> entries, Optional<SnapshotNote> note) {}
