package io.kvorum.storage.mapdb;

import io.kvorum.spi.runtime.Lane;
import io.kvorum.spi.runtime.NodeRuntime;
import io.kvorum.spi.storage.StorageFactory;
import io.kvorum.storage.mapdb.page.Page;
import io.kvorum.storage.mapdb.page.PageStore;
import io.kvorum.tck.Await;
import io.kvorum.tck.storage.StorageBackendContract;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;

/** The backend keeps the contract of its port. */
@Tag("slow")
final class MapDbStorageContractTest extends StorageBackendContract {
    private static final int DAMAGED_BYTE_OF_PAGE = 600;

    private final Map<Path, NodeRuntime> runtimes = new HashMap<>();

    @Override
    protected StorageFactory factory() {
        return new MapDbStorageFactory();
    }

    @Override
    protected boolean usesVolume() {
        return true;
    }

    @Override
    protected NodeRuntime runtime(Path directory) {
        NodeRuntime runtime = super.runtime(directory);
        runtimes.put(directory, runtime);
        return runtime;
    }

    /** Unlike a crash, a copy is not atomic. The lane of the value collector is blocked so that it cannot commit meanwhile. */
    @Override
    protected Path crash(Path directory) {
        Lane lane = runtimes.get(directory).lane("storage-rebuild", 4);
        CompletableFuture<Void> blocked = new CompletableFuture<>();
        CompletableFuture<Void> copied = new CompletableFuture<>();
        lane.signal(() -> {
                    blocked.complete(null);
                    copied.join();
                })
                .raise();
        try {
            Await.result(blocked);
            return super.crash(directory);
        } finally {
            copied.complete(null);
        }
    }

    /** A byte of every page: whatever is flushed is in the journal, in the data file, or in both. */
    @Override
    protected boolean damage(Path directory) {
        try (Stream<Path> paths = Files.walk(directory)) {
            List<Path> damaged = paths.filter(path -> path.endsWith(PageStore.DATA) || path.endsWith(PageStore.JOURNAL))
                    .toList();
            for (Path path : damaged) {
                changeEveryPage(path);
            }
            return true;
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    private static void changeEveryPage(Path path) throws IOException {
        try (RandomAccessFile file = new RandomAccessFile(path.toFile(), "rw")) {
            for (long at = DAMAGED_BYTE_OF_PAGE; at < file.length(); at += Page.SIZE) {
                file.seek(at);
                int value = file.read();
                file.seek(at);
                file.write(value ^ 1);
            }
        }
    }
}
