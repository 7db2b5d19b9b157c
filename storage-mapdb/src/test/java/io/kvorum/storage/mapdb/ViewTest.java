package io.kvorum.storage.mapdb;

import static org.assertj.core.api.Assertions.assertThat;

import io.kvorum.spi.Bytes;
import io.kvorum.spi.config.Config;
import io.kvorum.spi.storage.StorageBackend;
import io.kvorum.spi.storage.WriteBatch;
import io.kvorum.tck.FixedStorageContext;
import io.kvorum.tck.ThreadedRuntime;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A store is looked at, and its files stay as they are. */
final class ViewTest {
    private static final Bytes NAME = Bytes.utf8("name");

    @TempDir
    Path home;

    /** The directory is that of a killed process: the last commits are in the journal only, or in both. */
    @Test
    void rowsAreThoseOfTheLastCommitAndNoFileChanges() throws IOException {
        Path killed = home.resolve("killed");
        try (ThreadedRuntime runtime = new ThreadedRuntime(home);
                StorageBackend storage = factory().create(config(), context(runtime, home.resolve("store")))) {
            for (int i = 0; i < 50; i++) {
                storage.apply(new WriteBatch().put(RecordedBatches.META, NAME, Bytes.utf8("value " + i)));
                storage.flush().toCompletableFuture().join();
            }
            copy(home.resolve("store"), killed);
        }
        Map<String, String> before = files(killed);
        try (ThreadedRuntime runtime = new ThreadedRuntime(home);
                StorageBackend view =
                        factory().view(config(), context(runtime, killed)).orElseThrow()) {
            assertThat(view.get(RecordedBatches.META, NAME)).isEqualTo(Bytes.utf8("value 49"));
            // What is written is seen by whoever has the view, over commits too, and by nobody else.
            for (int i = 0; i < 50; i++) {
                view.apply(new WriteBatch().put(RecordedBatches.META, NAME, Bytes.utf8("mine " + i)));
                view.flush().toCompletableFuture().join();
            }
            assertThat(view.get(RecordedBatches.META, NAME)).isEqualTo(Bytes.utf8("mine 49"));
            assertThat(view.snapshot().get(RecordedBatches.META, NAME)).isEqualTo(Bytes.utf8("mine 49"));
        }
        assertThat(files(killed)).isEqualTo(before);
    }

    private static MapDbStorageFactory factory() {
        return new MapDbStorageFactory();
    }

    private static Config config() {
        return Config.builder(factory().configKeys()).build();
    }

    private static FixedStorageContext context(ThreadedRuntime runtime, Path directory) {
        return new FixedStorageContext(runtime, directory, RecordedBatches.KEYSPACES, 1 << 20);
    }

    private static void copy(Path from, Path to) throws IOException {
        try (Stream<Path> all = Files.walk(from)) {
            for (Path path : all.toList()) {
                Files.copy(path, to.resolve(from.relativize(path).toString()));
            }
        }
    }

    private static Map<String, String> files(Path directory) throws IOException {
        Map<String, String> contents = new TreeMap<>();
        try (Stream<Path> all = Files.walk(directory)) {
            for (Path path : all.toList()) {
                contents.put(
                        directory.relativize(path).toString(),
                        Files.isRegularFile(path) ? HexFormat.of().formatHex(Files.readAllBytes(path)) : "");
            }
        }
        return contents;
    }
}
