package io.kvorum.server.plugin;

import static org.assertj.core.api.Assertions.assertThat;

import io.kvorum.server.Kvorum;
import io.kvorum.spi.KvorumPlugin;
import io.kvorum.tck.Await;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
final class ContextClassLoaderTest {
    @Test
    @SuppressWarnings("unchecked")
    void everyCallTaskAndCallbackOfAPluginHasItsContextClassLoader(@TempDir Path plugins) throws IOException {
        Jars.plugin(SpyPlugin.class).write(plugins.resolve("spy.jar"));
        KvorumPlugin spy = Jars.load(plugins).get(0);
        Map<String, Boolean> calls = ((Supplier<Map<String, Boolean>>) spy).get();
        Kvorum.Builder builder = Kvorum.embedded().inMemory().port(0).plugin(spy);
        for (String point : new String[] {"storage", "wal", "consensus", "peer-transport"}) {
            builder.setting(point, "spy");
        }
        builder.setting("interceptors", "spy").setting("authenticators", "spy").setting("exporters", "spy");
        builder.setting("interceptor-spy-rules", "any");

        try (Kvorum server = builder.start()) {
            server.client().put("key", "value");
            for (String task : new String[] {"task", "signal", "timer", "future", "gauge", "onEnd", "homeExecutor"}) {
                Await.until(() -> calls.containsKey(task), 120, task);
            }
        }

        assertThat(calls)
                .containsKeys(
                        "parser",
                        "replacement",
                        "check",
                        "ConsensusFactory.uses",
                        "Exporter.batchInterval",
                        "StorageBackend.apply",
                        "StorageBackend.close",
                        "RowCursor.next",
                        "WriteAheadLog.append",
                        "WriteAheadLog.sync",
                        "Consensus.propose",
                        "Consensus.close",
                        "PeerTransport.setPeers",
                        "PeerChannel.receive",
                        "Interceptor.intercept",
                        "Interceptor.close",
                        "Authenticator.close");
        assertThat(calls.keySet()).filteredOn(call -> !calls.get(call)).isEmpty();
    }
}
