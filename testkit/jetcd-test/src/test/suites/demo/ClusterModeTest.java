package demo;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Client;
import io.etcd.jetcd.launcher.Etcd;
import io.etcd.jetcd.launcher.EtcdCluster;
import io.etcd.jetcd.launcher.EtcdContainer;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** The habit of suites that start the cluster by hand and give its endpoints to a data source or to a server. */
class ClusterModeTest {
    @Test
    void worksWithTheEndpointsOfAClusterWithinATry() throws Exception {
        try (EtcdCluster etcd = Etcd.builder()
                .withNodes(1)
                .withMountedDataDirectory(false)
                .withAdditionalArgs("--max-txn-ops", "1024")
                .build()) {
            etcd.start();
            String servers = etcd.clientEndpoints().stream().map(URI::toString).collect(Collectors.joining(","));
            EtcdContainer first = etcd.containers().get(0);
            assertEquals(servers, first.clientEndpoint().toString());
            assertEquals(first.getClientAddress().getPort(), first.clientEndpoint().getPort());
            try (Client client = Client.builder().endpoints(servers.split(",")).build()) {
                ByteSequence key = ByteSequence.from("k".getBytes(StandardCharsets.UTF_8));
                assertFalse(client.getKVClient().put(key, key).get(30, TimeUnit.SECONDS).hasPrevKv());
            }
        }
    }
}
