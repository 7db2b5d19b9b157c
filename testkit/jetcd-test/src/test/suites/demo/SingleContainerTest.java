package demo;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Client;
import io.etcd.jetcd.launcher.Etcd;
import io.etcd.jetcd.launcher.EtcdContainer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The habit of suites that start one container for each test, and close it whether it was started or not. */
class SingleContainerTest {
    private final EtcdContainer etcd =
            new EtcdContainer("quay.io/coreos/etcd:v3.5.0", "node", List.of()).withClusterToken("token");

    @AfterEach
    void stop() {
        etcd.close();
    }

    @Test
    void servesAtItsMappedPort() throws Exception {
        assertFalse(etcd.isRunning());
        etcd.start();
        assertEquals("node", etcd.node());
        String address = "http://" + etcd.getHost() + ":" + etcd.getMappedPort(Etcd.ETCD_CLIENT_PORT);
        try (Client client = Client.builder().endpoints(address).build()) {
            ByteSequence key = ByteSequence.from("k".getBytes(StandardCharsets.UTF_8));
            client.getKVClient().put(key, key).get(30, TimeUnit.SECONDS);
            assertEquals(1, client.getKVClient().get(key).get(30, TimeUnit.SECONDS).getCount());
        }
    }
}
