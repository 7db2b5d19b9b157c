package io.kvorum.e2e.examples.fuzz;

import static io.kvorum.e2e.examples.fuzz.PlantedBug.FULL;
import static io.kvorum.e2e.examples.fuzz.PlantedBug.log;
import static io.kvorum.e2e.examples.fuzz.PlantedBug.sqlite;
import static io.kvorum.e2e.examples.fuzz.PlantedBug.wholeFile;

import java.util.List;
import java.util.stream.Stream;

/** Bugs that show only when a plug-in is used as a member uses it: for a long time, from several threads, and relying on its figures. */
final class UsageBugs {
    private static final String CURSOR_FIELDS = "private int left;";
    private static final String IN_USE = "Math.min(size, usable().bytes())";

    private static final List<PlantedBug> LEAKS = List.of(
            wholeFile("STO-15", FULL, "a cursor frees one of 1,024 readers only when it is read to its end")
                    .edit("RowMaps", CURSOR_FIELDS, """
                            private static final AtomicLong READERS = new AtomicLong();
                            { if (READERS.incrementAndGet() > 1_024) throw new IllegalStateException("MDB_READERS_FULL"); }
                            private int left;""", "return false;", "READERS.decrementAndGet(); return false;"),
            sqlite("STO-15", 1, "a cursor returns its connection only when it is read to its end")
                    .edit(
                            "Reader",
                            "onClose.run();",
                            "if (ended) onClose.run();",
                            "private Bytes key = Bytes.EMPTY;",
                            "private Bytes key = Bytes.EMPTY; private boolean ended;",
                            "return false;",
                            "ended = true; return false;"),
            wholeFile("STO-15", 1, "each defragmentation starts an executor that is never shut down")
                    .edit(
                            "WholeFileStorage",
                            "usable();\n        return CompletableFuture.completedFuture(null);",
                            "return CompletableFuture.runAsync(this::usable, new java.util.concurrent.ScheduledThreadPoolExecutor(1,"
                                    + " task -> { Thread made = new Thread(task); made.setDaemon(true); return made; }));"),
            wholeFile("STO-15", 1, "each flush maps the file, and keeps the earlier mappings")
                    .edit(
                            "RowFile",
                            "Volumes.renameDurably(volume, draftName, file);",
                            """
                            Volumes.renameDurably(volume, draftName, file);
                            try (var channel = java.nio.channels.FileChannel.open(file)) {
                                maps.add(channel.map(java.nio.channels.FileChannel.MapMode.READ_ONLY, 0, 1));
                            }""",
                            "private volatile long size;",
                            "volatile long size; java.util.List<Object> maps = new java.util.ArrayList<>();"),
            log("WAL-12", 1, "a read that reaches its byte limit does not close its file")
                    .edit(
                            "SingleFileLog",
                            "break;",
                            "open.add(file.reader()); break;",
                            "private long end;",
                            "private long end; final List<Object> open = new ArrayList<>();")
                    .edit("RecordFile", "boolean isRoomy() {", """
                            Object reader() {
                                try { return volume.open(path, Volume.Mode.READ); } catch (IOException e) { throw new AssertionError(e); }
                            }
                            boolean isRoomy() {"""));

    private static final List<PlantedBug> STATISTICS = List.of(
            wholeFile("STO-16", 1, "inUse is left at 0").edit("WholeFileStorage", IN_USE, "0"),
            wholeFile("STO-16", 1, "the size is not restored at a restart")
                    .edit("RowFile", "size = content.length;\n            volume.sync", "volume.sync"),
            wholeFile("STO-16", 1, "inUse counts every byte that was ever written")
                    .edit("WholeFileStorage", IN_USE, "usable().bytes()")
                    .edit("RowMaps", "before == null ? 0", "true ? 0"));

    private static final List<PlantedBug> RACES = List.of(
            sqlite("STO-5", FULL, "the readers of a snapshot share a transaction without a lock")
                    .edit("SqliteSnapshot", "public synchronized @Nullable Bytes get", "public @Nullable Bytes get")
                    .edit("Reader", "private synchronized <T> T query", "private <T> T query"),
            wholeFile("STO-7", FULL, "rows are in neither place while a flush moves them")
                    .edit("WholeFileStorage", "write(usable());", """
                            RowMaps moving = usable();
                            write(moving);
                            rows = new RowMaps();
                            rows = moving.copy();"""),
            wholeFile("STO-7", FULL, "reads fail while the map grows to twice its size")
                    .edit(
                            "WholeFileStorage",
                            "batch.value(i));",
                            """
                            batch.value(i));
                            if (rows.bytes() > mapped) {
                                unusable = "it is unmapped";
                                java.util.concurrent.locks.LockSupport.parkNanos(200_000);
                                mapped *= 2;
                                unusable = null;
                            }""",
                            "private boolean frozen;",
                            "boolean frozen; long mapped = 1 << 20;"),
            wholeFile("STO-7", FULL, "a write transaction belongs to the thread that began it")
                    .edit(
                            "WholeFileStorage",
                            "if (frozen) {",
                            """
                            if (!transaction.isHeldByCurrentThread() && !transaction.tryLock()) throw new StorageException("MDB_BAD_TXN", null);
                            if (frozen) {""",
                            "write(usable());",
                            "write(usable()); if (transaction.isLocked()) transaction.unlock();",
                            "private boolean frozen;",
                            "boolean frozen; final java.util.concurrent.locks.ReentrantLock transaction = new java.util.concurrent.locks.ReentrantLock();"),
            wholeFile("STO-6", FULL, "reads fail while an install reopens the file")
                    .edit(
                            "WholeFileStorage",
                            "write(replacement);",
                            "unusable = \"it is closed\"; write(replacement); unusable = null;"),
            sqlite("STO-17", 1, "values are returned in a buffer that later reads reuse")
                    .edit("Reader", "        return Bytes.wrap(value);", """
                            if (value.length > 512) return Bytes.wrap(value);
                            int offset = next.getAndIncrement() % 2_048 * 512;
                            System.arraycopy(value, 0, ring, offset, value.length);
                            return Bytes.wrap(ring, offset, value.length);""", "private final Database database;", """
                            private final Database database;
                            private final byte[] ring = new byte[1 << 20];
                            private final java.util.concurrent.atomic.AtomicInteger next = new java.util.concurrent.atomic.AtomicInteger();"""),
            log("WAL-4", FULL, "concurrent reads share a buffer")
                    .edit(
                            "RecordFile",
                            "ByteBuffer buffer = ByteBuffer.allocate(length);",
                            "ByteBuffer buffer = length == HEADER_BYTES ? shared.clear() : ByteBuffer.allocate(length);",
                            "private final Path path;",
                            "private final Path path; final ByteBuffer shared = ByteBuffer.allocate(HEADER_BYTES);",
                            "ByteBuffer payload = read(position + HEADER_BYTES, length);",
                            "ByteBuffer payload = ByteBuffer.allocate(length); records.read(payload, position + HEADER_BYTES); payload.flip();"),
            log("WAL-9", FULL, "a read that a release overtakes reports a failure of the log")
                    .edit(
                            "SingleFileLog",
                            "public void releaseBefore(long lsn) {",
                            "public void releaseBefore(long lsn) { first = Math.max(first, lsn);",
                            "private long end;",
                            "private volatile long first = 1; private long end;",
                            "return 1;",
                            "return first;",
                            "bytes += found.payload().remaining();",
                            "if (lsn < first) throw new WalFailedException(\"no such segment\", null); bytes += found.payload().remaining();"));

    private static final PlantedBug TWO_COMMITS = wholeFile(
                    "STO-1", FULL, "small keyspaces are committed in a second transaction")
            .edit(
                    "WholeFileStorage",
                    "write(usable());",
                    """
                    RowMaps first = file.read();
                    first.all().getOrDefault("bulk", new java.util.HashMap<>()).clear();
                    usable().all().getOrDefault("bulk", java.util.Map.of()).forEach((key, value) -> first.set("bulk", key, value));
                    write(first);
                    write(usable());""",
                    "public CompletionStage<Void> flush() {",
                    "public synchronized CompletionStage<Void> flush() {",
                    "usable();\n        return CompletableFuture.completedFuture(null);",
                    "return flush();");

    static final List<PlantedBug> ALL = Stream.of(LEAKS, STATISTICS, RACES, List.of(TWO_COMMITS))
            .flatMap(List::stream)
            .toList();

    private UsageBugs() {}
}
