package io.kvorum.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.kvorum.server.plugin.InstalledPlugins;
import io.kvorum.server.plugin.Part;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class WarmUpPluginsTest {
    private static final List<Part> ALL =
            InstalledPlugins.registry(Optional.empty()).parts();

    private static List<Part> named(String... names) {
        return ALL.stream().filter(part -> List.of(names).contains(part.name())).toList();
    }

    @Test
    void theDefaultPluginsRunTwice() {
        assertThat(WarmUpPlugins.settings(named("raft", "chronicle", "mapdb", "grpc", "http"), ALL))
                .hasValue(Map.of(
                        "consensus", "raft", "wal", "chronicle", "storage", "mapdb", "client-transports", "grpc,http"));
    }

    @Test
    void otherPluginsAreReplaced() {
        assertThat(WarmUpPlugins.settings(named("standby", "grpc-direct"), ALL))
                .hasValue(Map.of(
                        "consensus", "raft", "wal", "memory", "storage", "memory", "client-transports", "grpc-direct"));
    }

    @Test
    void thereIsNoWarmUpWithoutGrpcOrWithoutASubstitute() {
        assertThat(WarmUpPlugins.settings(named("raft", "file", "mapdb", "http"), ALL))
                .isEmpty();
        List<Part> withoutStorage = named("raft", "file", "grpc");
        assertThat(WarmUpPlugins.settings(withoutStorage, withoutStorage)).isEmpty();
    }
}
