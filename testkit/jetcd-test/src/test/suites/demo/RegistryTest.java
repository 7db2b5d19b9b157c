package demo;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Client;
import io.etcd.jetcd.Watch;
import io.etcd.jetcd.options.WatchOption;
import io.etcd.jetcd.test.EtcdClusterExtension;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A registry's habit: one cluster for the class, a client for each test, a watch that outlives a restart. */
class RegistryTest {
    @RegisterExtension
    static final EtcdClusterExtension CLUSTER = EtcdClusterExtension.builder()
            .withNodes(1)
            .withClusterName("registry")
            .withPrefix("registry")
            .withSsl(false)
            .withMountDirectory(false)
            .build();

    private Client client;

    @BeforeEach
    void connect() {
        client = Client.builder().endpoints(CLUSTER.clientEndpoints()).build();
    }

    @AfterEach
    void disconnect() {
        client.close();
    }

    @Test
    void keepsWhatIsRegistered() throws Exception {
        client.getKVClient().put(bytes("/services/a"), bytes("10.0.0.1")).get(30, TimeUnit.SECONDS);
        assertEquals(
                "10.0.0.1",
                client.getKVClient()
                        .get(bytes("/services/a"))
                        .get(30, TimeUnit.SECONDS)
                        .getKvs()
                        .get(0)
                        .getValue()
                        .toString());
    }

    @Test
    void tellsOfChangesAlsoAfterARestart() throws Exception {
        BlockingQueue<String> seen = new LinkedBlockingQueue<>();
        // jetcd returns before the server has the watch, so one that starts at the present could miss the first put.
        WatchOption fromTheStart = WatchOption.builder().withRevision(1).build();
        try (Watch.Watcher watcher = client.getWatchClient()
                .watch(bytes("/watched"), fromTheStart, answer -> answer.getEvents()
                        .forEach(event -> seen.add(event.getKeyValue().getValue().toString())))) {
            client.getKVClient().put(bytes("/watched"), bytes("1")).get(30, TimeUnit.SECONDS);
            assertEquals("1", seen.poll(60, TimeUnit.SECONDS));
            CLUSTER.restart(10, TimeUnit.MILLISECONDS);
            client.getKVClient().put(bytes("/watched"), bytes("2")).get(30, TimeUnit.SECONDS);
            assertEquals("2", seen.poll(60, TimeUnit.SECONDS));
        }
        assertEquals(1, EtcdClusterExtension.cluster("registry").containers().size());
    }

    private static ByteSequence bytes(String text) {
        return ByteSequence.from(text, StandardCharsets.UTF_8);
    }
}
