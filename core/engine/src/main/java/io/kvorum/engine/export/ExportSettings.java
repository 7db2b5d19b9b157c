package io.kvorum.engine.export;

import io.kvorum.spi.export.Exporter;
import io.kvorum.state.mvcc.CheckpointFile;
import java.util.Map;

/**
 * A member's exporters.
 *
 * @param exporters by name; the caller closes them
 * @param historyBytes memory for the entries that an exporter has not acknowledged
 * @param positions where the acknowledged positions are saved
 */
public record ExportSettings(Map<String, Exporter> exporters, long historyBytes, CheckpointFile positions) {}
