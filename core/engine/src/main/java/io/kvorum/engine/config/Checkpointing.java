package io.kvorum.engine.config;

import io.kvorum.state.mvcc.CheckpointFiles;

/**
 * Where and how often a member writes a checkpoint of its key index.
 *
 * @param received holds the leader's checkpoints while its snapshot is loaded
 * @param intervalBytes the minimum size of the rows written between two checkpoints; positive
 */
public record Checkpointing(CheckpointFiles files, CheckpointFiles received, long intervalBytes) {}
