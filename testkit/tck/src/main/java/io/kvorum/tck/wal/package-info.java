/** The contract of write-ahead logs: {@link io.kvorum.tck.wal.WriteAheadLogContract}. */
package io.kvorum.tck.wal;
