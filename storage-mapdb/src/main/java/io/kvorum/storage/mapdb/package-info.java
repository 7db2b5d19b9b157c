/**
 * The default storage backend: MapDB's B+tree over a page store of our own.
 *
 * <p>MapDB's transactions are not used, as they do not survive a kill. Its plain store runs on a
 * volume that keeps changed pages in memory and commits them as a whole
 * through a journal. Snapshots pin pages; space of deleted rows comes back by rebuilding the store beside itself, as
 * MapDB never gives it back and its {@code compact()} is not safe.
 *
 * <p>Large values bypass the tree and its journal: they are compressed and appended once to {@linkplain io.kvorum.storage.mapdb.value
 * value files}.
 *
 * <table>
 * <caption>Layout of the directory</caption>
 * <tr><td>{@code CURRENT}</td><td>names the current generation</td></tr>
 * <tr><td>{@code gen-<n>}</td><td>the trees: {@code data}, {@code journal} and {@code checksums}</td></tr>
 * <tr><td>{@code values-<n>}</td><td>format 2 only: the value files, which outlive rebuilds of the trees</td></tr>
 * </table>
 */
package io.kvorum.storage.mapdb;
