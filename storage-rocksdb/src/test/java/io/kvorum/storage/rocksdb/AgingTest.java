package io.kvorum.storage.rocksdb;

import static org.assertj.core.api.Assertions.assertThat;

import io.kvorum.spi.Bytes;
import io.kvorum.spi.storage.StorageBackend;
import io.kvorum.spi.storage.WriteBatch;
import io.kvorum.tck.Await;
import io.kvorum.tck.ThreadedRuntime;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The files of a store do not grow with the number of its flushes. */
@Tag("slow")
final class AgingTest {
    @TempDir
    private Path home;

    /** Like leases with ascending IDs that are revoked before the next flush. */
    @Test
    void shortLivedRowsLeaveNoFiles() {
        try (ThreadedRuntime runtime = new ThreadedRuntime(home);
                StorageBackend storage = SampleStorage.open(runtime, home)) {
            for (int row = 0; row < 40; row++) {
                storage.apply(new WriteBatch().put(SampleStorage.FACTS, SampleStorage.key(row), Bytes.EMPTY));
                storage.apply(new WriteBatch().delete(SampleStorage.FACTS, SampleStorage.key(row)));
                SampleStorage.flush(storage);
            }
            Await.until(() -> names().filter(name -> name.endsWith(".sst")).count() < 8, 30, "the files are merged");
        }
    }

    @Test
    void theManifestIsRewritten() {
        try (ThreadedRuntime runtime = new ThreadedRuntime(home);
                StorageBackend storage = SampleStorage.open(runtime, home)) {
            String first = names().filter(name -> name.startsWith("MANIFEST"))
                    .max(String::compareTo)
                    .orElseThrow();
            // Each flush records the smallest and the largest key of its file.
            Bytes key = Bytes.wrap(new byte[64]);
            for (int flush = 0; flush < 250; flush++) {
                storage.apply(new WriteBatch().put(SampleStorage.FACTS, key, SampleStorage.key(flush)));
                SampleStorage.flush(storage);
            }
            assertThat(names()).anyMatch(name -> name.startsWith("MANIFEST") && name.compareTo(first) > 0);
        }
    }

    /** Lists without reading attributes, because RocksDB deletes files meanwhile. */
    private Stream<String> names() {
        return Arrays.stream(
                Objects.requireNonNull(home.resolve("gen-1").toFile().list()));
    }
}
