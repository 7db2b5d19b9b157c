package io.kvorum.e2e.essential;

import static org.assertj.core.api.Assertions.assertThat;

import io.kvorum.api.etcdserverpb.HashKVRequest;
import io.kvorum.api.etcdserverpb.HashKVResponse;
import io.kvorum.client.EtcdClient;
import io.kvorum.e2e.fixtures.ChosenParts;
import io.kvorum.e2e.fixtures.PackedDirectory;
import io.kvorum.server.Kvorum;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.Objects;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The data directories that commit 95869e94 wrote with RocksDB and with Ratis still open; see {@code directories/README.md}. */
final class EarlierPluginDirectoriesIT {
    // The values that the member reported before it was killed
    private static final long REVISION = 172;
    private static final long COMPACT_REVISION = 60;
    private static final int HASH = 925_806_671;

    @TempDir
    private Path data;

    @ParameterizedTest
    @CsvSource({"storage, rocksdb", "consensus, ratis"})
    void itOpensWithAllItsHistoryAndTakesWrites(String setting, String plugin) throws IOException {
        try (InputStream packed = getClass().getResourceAsStream("/directories/95869e94-" + plugin + ".zip")) {
            PackedDirectory.unpack(Objects.requireNonNull(packed), data);
        }
        Path plugins = ChosenParts.pluginFolder(setting, plugin).orElseThrow();
        for (int start = 0; start < 2; start++) {
            try (Kvorum member = Kvorum.embedded()
                            .dataDirectory(data)
                            .port(0)
                            .setting("name", "n2")
                            .setting("plugin-dir", plugins.toString())
                            .setting(setting, plugin)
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
}
