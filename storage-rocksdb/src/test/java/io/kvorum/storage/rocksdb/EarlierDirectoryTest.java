package io.kvorum.storage.rocksdb;

import static org.assertj.core.api.Assertions.assertThat;

import io.kvorum.api.etcdserverpb.HashKVRequest;
import io.kvorum.api.etcdserverpb.HashKVResponse;
import io.kvorum.client.EtcdClient;
import io.kvorum.server.Kvorum;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A data directory that commit 95869e94 wrote with {@code --storage=rocksdb} still opens. The sample is never changed. Its member joined as
 * a learner, installed a snapshot, was promoted, outlived the founder, took 20 more puts and was killed.
 */
final class EarlierDirectoryTest {
    // The values that the member reported before it was killed
    private static final long REVISION = 172;
    private static final long COMPACT_REVISION = 60;
    private static final int HASH = 925_806_671;

    @TempDir
    private Path data;

    @Test
    void itOpensWithAllItsHistoryAndTakesWrites() throws IOException {
        unpack("/directories/95869e94.zip");
        for (int start = 0; start < 2; start++) {
            try (Kvorum member = Kvorum.embedded()
                            .dataDirectory(data)
                            .port(0)
                            .setting("name", "n2")
                            .setting("storage", "rocksdb")
                            .start();
                    EtcdClient client = EtcdClient.of(member.clientEndpoint())) {
                client.put("new", "value");
                HashKVResponse hash = client.maintenance()
                        .hashKV(HashKVRequest.newBuilder().setRevision(REVISION).build());
                assertThat(hash.getHash()).isEqualTo(HASH);
                assertThat(hash.getCompactRevision()).isEqualTo(COMPACT_REVISION);
                assertThat(hash.getHeader().getRevision()).isEqualTo(REVISION + start + 1);
            }
        }
    }

    private void unpack(String resource) throws IOException {
        try (ZipInputStream zip =
                new ZipInputStream(Objects.requireNonNull(getClass().getResourceAsStream(resource)))) {
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                if (entry.isDirectory()) {
                    Files.createDirectories(data.resolve(entry.getName()));
                } else {
                    Files.copy(zip, data.resolve(entry.getName()));
                }
            }
        }
    }
}
