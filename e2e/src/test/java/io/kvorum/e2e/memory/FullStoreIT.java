package io.kvorum.e2e.memory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.kvorum.e2e.GrpcClient;
import io.kvorum.server.process.ServerProcess;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/**
 * An operator fills a member up to its memory limit and follows the advice of the error. {@code kvorum.full.heap} sets the heap in MiB, and
 * the time grows with it.
 */
@Timeout(1_800)
final class FullStoreIT {
    private static final int HEAP_MEBIBYTES = Integer.getInteger("kvorum.full.heap", 128);

    @TempDir
    private Path directory;

    /** Takes minutes; the property names the storage. */
    @Test
    @EnabledIfSystemProperty(named = "kvorum.full.storage", matches = ".+", disabledReason = "takes minutes")
    void millionsOfShortKeys() {
        fillAndEmpty(System.getProperty("kvorum.full.storage"), new ManyKeys("k/"));
    }

    @Tag("deep")
    @Test
    void shortKeysInMemory() {
        fillAndEmpty("memory", new ManyKeys("k/"));
    }

    @Test
    void longKeysInMemory() {
        fillAndEmpty("memory", new ManyKeys("k".repeat(1_000) + "/"));
    }

    private void fillAndEmpty(String storage, ManyKeys keys) {
        try (ServerProcess server = ServerProcess.in(directory, SmallHeaps.flags(storage))
                        .variable("KVORUM_JAVA_OPTS", LargeRevisionsIT.javaOptions(HEAP_MEBIBYTES))
                        .start();
                GrpcClient client = new GrpcClient(server.endpoint())) {
            assertThatThrownBy(() -> keys.put(client, Integer.MAX_VALUE, ByteString.EMPTY, 0))
                    .as(server::log)
                    .hasMessageContaining(SmallHeaps.ADVICE);

            SmallHeaps.emptyAndWrite(client, keys);
            assertThat(server.log()).doesNotContain("OutOfMemoryError");
        }
    }
}
