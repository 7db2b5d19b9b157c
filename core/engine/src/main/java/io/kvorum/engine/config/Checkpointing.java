package io.kvorum.engine.config;

import io.kvorum.state.mvcc.CheckpointFiles;

/**
 * Where and how often a member writes a checkpoint of its key index.
 *
 * @param intervalBytes of new rows between two checkpoints, at least; positive
 */
public record Checkpointing(CheckpointFiles files, long intervalBytes) {}
