package io.kvorum.e2e.docs.console;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import io.kvorum.server.Kvorum;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The quota meter of the Cluster page. It needs a member with files, whose size differs from the space in use. */
final class ConsoleQuotaIT {
    @Test
    void theMeterShowsTheSpaceInUseAfterACompaction(@TempDir Path home) {
        try (Kvorum server = Kvorum.embedded()
                        .dataDirectory(home.resolve("member"))
                        .port(0)
                        .start();
                Browser browser = Browser.start(home)) {
            Store store = new Store(server.clientEndpoint());
            store.put("key", "x".repeat(100_000));
            store.put("key", "small");
            store.call("kv/compaction", Map.of("revision", 3, "physical", true));
            JsonObject status = store.call("maintenance/status", Map.of());
            long inUse = status.get("dbSizeInUse").getAsLong();
            assertThat(status.get("dbSize").getAsLong()).isGreaterThan(inUse);

            browser.open(server.clientEndpoint() + "/ui/#/cluster");
            String meter = "document.querySelector('meter[aria-label=\"Quota usage\"]')";
            browser.await(meter);
            assertThat(browser.evaluate(meter + ".value").getAsLong()).isEqualTo(inUse);
            assertThat(browser.complaints()).isEmpty();
        }
    }
}
