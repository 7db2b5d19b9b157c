package io.kvorum.utl.salvage;

import io.kvorum.spi.Bytes;
import io.kvorum.spi.storage.Keyspace;
import org.jspecify.annotations.Nullable;

/**
 * Rows that cannot be read.
 *
 * @param after the last row before them; null if there is none
 * @param before the first row behind them; null if there is none
 */
record Hole(
        Keyspace keyspace, @Nullable Bytes after, @Nullable Bytes before) {}
