package io.kvorum.e2e.examples.fuzz;

import io.kvorum.e2e.examples.segments.SegmentsPlugin;
import io.kvorum.examples.singlefile.SingleFilePlugin;
import io.kvorum.examples.sqlite.SqlitePlugin;
import io.kvorum.examples.wholefile.WholeFilePlugin;
import io.kvorum.spi.KvorumPlugin;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/**
 * A realistic bug in the SQLite storage, the log with segments, or the storage or log of a generated project.
 *
 * @param rule the rule that the kit must blame
 * @param seed the first seed that finds it, where CI starts a short search in order to save time; or {@link #FULL}
 */
record PlantedBug(String rule, int seed, Mutant mutant) {
    /** The bug needs the default search, with all of its repetitions and races. */
    static final int FULL = 0;

    static final PlantedBug LAZY_SNAPSHOT = sqlite("STO-5", 2, "a snapshot begins at its first read")
            .edit("Reader", "return Database.number(connection, \"SELECT generation FROM state\");", "return 0;");

    static final List<PlantedBug> ALL = List.of(
            sqlite("STO-1", 3, "a batch commits every 1,000 rows").edit("RowTable", "change.executeUpdate();", """
                    change.executeUpdate();
                    if (i % 1_000 == 999) Database.execute(connection, "COMMIT; BEGIN IMMEDIATE");"""),
            sqlite("STO-1", FULL, "a batch commits after the row that exceeds 8 MiB")
                    .edit("RowTable", "for (int i = 0;", "for (int i = 0, bytes = 0;", "change.executeUpdate();", """
                            change.executeUpdate();
                            bytes += value == null ? 0 : value.length();
                            if (bytes > 8 << 20) { bytes = 0; Database.execute(connection, "COMMIT; BEGIN IMMEDIATE"); }"""),
            LAZY_SNAPSHOT,
            sqlite("STO-3", 3, "JDBC batches run all deletions after all puts")
                    .edit(
                            "RowTable",
                            "change.executeUpdate();\n            }",
                            "change.addBatch(); } put.executeBatch(); delete.executeBatch();"),
            sqlite("STO-3", 1, "a cursor's connection is shared while the cursor is open")
                    .edit(
                            "SqliteStorage",
                            "return reader.scan(keyspace, range, descending, limit, () -> idleReaders.push(reader));",
                            "idleReaders.push(reader); return reader.scan(keyspace, range, descending, limit, () -> {});"),
            sqlite("STO-4", 1, "a descending scan includes the end of its range")
                    .edit("Reader", "\" AND key < ?\"", "descending ? \" AND key <= ?\" : \" AND key < ?\""),
            sqlite("STO-4", 1, "a scan returns at most 1,000 rows")
                    .edit("Reader", "\" LIMIT \" + limit", "\" LIMIT \" + Math.min(limit, 1_000)"),
            sqlite("STO-4", 1, "getAll drops the last chunk of more than 999 keys")
                    .edit("SqliteStorage", "private Reader borrowReader() {", """
                            public void getAll(Keyspace space, java.util.List<Bytes> keys, io.kvorum.spi.storage.RowVisitor to) {
                                for (int chunk = 0; chunk < Math.max(1, keys.size() / 999); chunk++) {
                                    int end = Math.min(keys.size(), chunk * 999 + 999);
                                    StorageBackend.super.getAll(space, keys.subList(chunk * 999, end), to);
                                }
                            }
                            private Reader borrowReader() {"""),
            sqlite("STO-6", 2, "an install does not clear the row cache")
                    .edit(
                            "SqliteStorage",
                            "private long generation;",
                            "private long generation; final java.util.Map<Object, Bytes> cache = new java.util.HashMap<>();",
                            "public void apply(WriteBatch batch) {",
                            """
                            public synchronized void apply(WriteBatch batch) {
                                for (int i = 0; i < batch.size(); i++) {
                                    cache.remove(java.util.List.of(batch.keyspace(i), batch.key(i)));
                                }""",
                            "public @Nullable Bytes get(Keyspace keyspace, Bytes key) {",
                            """
                            public synchronized Bytes get(Keyspace keyspace, Bytes key) {
                                database.requireUsable();
                                return cache.computeIfAbsent(java.util.List.of(keyspace, key), row -> read(keyspace, key));
                            }
                            Bytes read(Keyspace keyspace, Bytes key) {"""),
            sqlite("STO-6", 3, "the rows of a load before a crash join the next load")
                    .edit(
                            "SqliteStorage",
                            "while (dead.next()) {",
                            "while (dead.next() && dead.getLong(1) < generation) {"),
            sqlite("STO-6", 3, "an install deletes the old rows in a transaction of its own")
                    .edit("SqliteStorage", "database.write(connection -> Database.execute(", """
                            database.write(old -> Database.execute(old, "DELETE FROM rows WHERE generation = " + generation));
                            database.sync();
                            database.write(connection -> Database.execute("""),
            sqlite("STO-10", 1, "a defragmentation takes empty values for deleted rows")
                    .edit("Maintenance", "return request(defragmentations);", """
                            database.write(writer -> Database.execute(writer, "DELETE FROM rows WHERE length(value) = 0"));
                            return request(defragmentations);"""),
            sqlite("STO-11", 2, "values above 1 MiB are not copied out of their array")
                    .edit(
                            "RowTable",
                            "value.toByteArray()",
                            "value.length() > 1 << 20 ? value.array() : value.toByteArray()"),
            log("WAL-4", 1, "recovery takes a header without type and payload for the end of the log")
                    .edit("RecordFile", "byte type = header.get();", """
                            byte type = header.get();
                            if (type == 0 && length == 0) return null;"""),
            log("WAL-4", 1, "the index keeps only the last 8,192 positions")
                    .edit(
                            "SingleFileLog",
                            "positions.add(end);",
                            "positions.add(end); if (positions.size() > 8_192) positions.remove(0);"),
            log("WAL-5", 3, "the mark of synced records is written before the record")
                    .edit("RecordFile", "records.write(record, position);", """
                            synced.write(ByteBuffer.allocate(Long.BYTES).putLong(0, lsn), 0);
                            records.write(record, position);"""),
            log("WAL-9", 8, "a release moves firstLsn to the next multiple of 1,024")
                    .edit(
                            "SingleFileLog",
                            "public void releaseBefore(long lsn) {",
                            """
                            public void releaseBefore(long lsn) {
                                if (lsn > 1_024) first = Math.max(first, Math.min(appendedLsn, (lsn + 1_023) / 1_024 * 1_024));""",
                            "private long end;",
                            "private volatile long first = 1; private long end;",
                            "return 1;",
                            "return first;"),
            log("WAL-10", 1, "the size limit is checked for each part of a payload")
                    .edit("SingleFileLog", "length += part.length();", "length = Math.max(length, part.length());"));

    static PlantedBug sqlite(String rule, int seed, String name) {
        return of(rule, seed, name, SqlitePlugin.class);
    }

    static PlantedBug wholeFile(String rule, int seed, String name) {
        return of(rule, seed, name, WholeFilePlugin.class);
    }

    static PlantedBug log(String rule, int seed, String name) {
        return of(rule, seed, name, SingleFilePlugin.class);
    }

    static PlantedBug segments(String rule, String name) {
        return of(rule, FULL, name, SegmentsPlugin.class);
    }

    private static PlantedBug of(String rule, int seed, String name, Class<? extends KvorumPlugin> plugin) {
        return new PlantedBug(rule, seed, new Mutant(name, plugin, Map.of()));
    }

    PlantedBug edit(String className, String... pairs) {
        String sources = mutant.plugin() == SegmentsPlugin.class ? "src/test/java" : "../examples/src/main/java";
        Path file = Path.of(sources, mutant.plugin().getPackageName().replace('.', '/'), className + ".java");
        return new PlantedBug(
                rule, seed, mutant.and(new Mutant(mutant.name(), mutant.plugin(), Map.of(file, List.of(pairs)))));
    }

    /** The name of the plug-in's contract test. */
    String contract() {
        return mutant.plugin().getName().replace("Plugin", "ContractTest");
    }

    @Override
    public String toString() {
        return rule + ": " + mutant.name();
    }
}
