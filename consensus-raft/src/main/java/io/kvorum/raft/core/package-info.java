/**
 * The algorithm as a pure function: inputs are messages, ticks, proposals, read requests and "stored up to here"; the output
 * is a {@link io.kvorum.replication.outcome.Ready}. No I/O, no thread, no clock; random numbers are injected.
 */
package io.kvorum.raft.core;
