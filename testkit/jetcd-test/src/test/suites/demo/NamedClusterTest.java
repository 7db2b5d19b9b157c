package demo;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Client;
import io.etcd.jetcd.launcher.EtcdCluster;
import io.etcd.jetcd.test.EtcdClusterExtension;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The habit of jetcd's own tests: clients know the cluster by its name, and the test stops and starts members. */
class NamedClusterTest {
    private static final ByteSequence KEY = ByteSequence.from("k".getBytes(StandardCharsets.UTF_8));

    @RegisterExtension
    static final EtcdClusterExtension EXTENSION =
            EtcdClusterExtension.builder().withNodes(3).withPrefix("test-").build();

    @Test
    void isFoundByItsNameAndSurvivesStops() throws Exception {
        EtcdCluster cluster = EXTENSION.cluster();
        assertEquals("test-etcd2", cluster.containers().get(2).node());
        try (Client client = Client.builder()
                .target("cluster://" + EXTENSION.clusterName())
                .build()) {
            client.getKVClient().put(KEY, KEY).get(30, TimeUnit.SECONDS);
            cluster.containers().get(0).stop();
            assertFalse(cluster.containers().get(0).isRunning());
            assertEquals(1, client.getKVClient().get(KEY).get(30, TimeUnit.SECONDS).getCount());
            cluster.stop();
            cluster.start();
            assertTrue(cluster.containers().get(0).isRunning());
            assertEquals(1, client.getKVClient().get(KEY).get(30, TimeUnit.SECONDS).getCount());
        }
    }
}
