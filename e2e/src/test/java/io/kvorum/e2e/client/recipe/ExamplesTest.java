package io.kvorum.e2e.client.recipe;

import static org.assertj.core.api.Assertions.assertThat;

import io.kvorum.client.EtcdClient;
import io.kvorum.client.keys.Keys;
import io.kvorum.examples.client.EverydayExample;
import io.kvorum.examples.client.UpdateExample;
import io.kvorum.examples.embedding.EmbeddedLock;
import io.kvorum.examples.recipes.CacheExample;
import io.kvorum.examples.recipes.CounterExample;
import io.kvorum.examples.recipes.ElectionExample;
import io.kvorum.examples.recipes.LockExample;
import io.kvorum.examples.recipes.ReadWriteLockExample;
import io.kvorum.examples.recipes.ReentrantLockExample;
import io.kvorum.examples.recipes.RegistryExample;
import io.kvorum.examples.recipes.SemaphoreExample;
import io.kvorum.examples.recipes.WorkQueueExample;
import io.kvorum.testing.TestCluster;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;

/** Runs the examples of {@code docs/recipes.md}, {@code docs/client.md} and the README. */
final class ExamplesTest {
    @Test
    void theExamplesDoWhatThePagesSay() throws InterruptedException {
        PrintStream console = System.out;
        ByteArrayOutputStream printed = new ByteArrayOutputStream();
        List<String> calls = new CopyOnWriteArrayList<>();
        // The minimum TTL is 1.5 election timeouts, so the examples' short leases do not expire during a pause.
        try (TestCluster cluster =
                TestCluster.of(1).setting("election-timeout", "50000").start()) {
            EtcdClient client = cluster.client();
            client.put("config/colour", "blue");
            System.setOut(new PrintStream(printed, true, StandardCharsets.UTF_8));
            EverydayExample.run(client);
            LockExample.run(client);
            ReentrantLockExample.run(client);
            ReadWriteLockExample.run(client);
            CountDownLatch shutdown = new CountDownLatch(1);
            ElectionExample.run(
                    client,
                    () -> {
                        calls.add("start");
                        shutdown.countDown();
                    },
                    () -> calls.add("stop"),
                    shutdown);
            CacheExample.run(client);
            RegistryExample.run(client);
            SemaphoreExample.run(client);
            CounterExample.run(client);
            WorkQueueExample.run(client);
            Keys<String, String> shop = Keys.strings(client.inNamespace("shop/"));
            shop.put("stock/lamp", "1");
            assertThat(List.of(UpdateExample.reserve(shop), UpdateExample.reserve(shop)))
                    .containsExactly(true, false);
            EmbeddedLock.main(new String[0]);

            assertThat(Keys.strings(client).getPrefix(""))
                    .extracting(entry -> entry.key() + "=" + entry.value())
                    .containsExactly(
                            "config/colour=blue",
                            "counters/orders=1",
                            "report/state=done",
                            "shipments/17=due",
                            "shop/reservations/17=lamp",
                            "shop/stock/lamp=0",
                            "thumbnails/photo-17=ready");
        } finally {
            System.setOut(console);
        }
        assertThat(calls).containsExactly("start", "stop");
        assertThat(printed.toString(StandardCharsets.UTF_8))
                .contains(
                        "orders/17 is paid",
                        "reading as locks/catalog/",
                        "blue, stale: false",
                        "{host-1=10.0.0.1:8080}",
                        "exporting as limits/export/",
                        "order 1",
                        "resizing photo-17",
                        "wrote the report with fencing token 2");
    }
}
