/**
 * Storage on RocksDB, for data sets that do not fit in memory.
 *
 * <p>Each keyspace is a column family, and all of them are flushed atomically. RocksDB's own WAL is disabled: after a
 * crash, the server replays the entries since the last flush from its log. Native memory is freed explicitly, so every
 * RocksDB call holds the lock of its {@code Store}: a call on a freed object would crash the process.
 */
@NullMarked
package io.kvorum.storage.rocksdb;

import org.jspecify.annotations.NullMarked;
