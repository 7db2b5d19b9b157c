package io.kvorum.server.process;

import io.kvorum.server.Kvorum;
import io.kvorum.server.plugin.Port;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/** Servers inside the test's own process, all closed together. Ports are free ones. */
public final class EmbeddedServers implements AutoCloseable {
    private final List<Kvorum> servers = new ArrayList<>();

    /** A server that keeps everything in memory; settings as pairs of name and value. */
    public Kvorum inMemory(String... settings) {
        Kvorum.Builder builder = Kvorum.embedded().inMemory().port(0);
        Optional.ofNullable(ChosenParts.chosen().get(Port.CLIENT_TRANSPORT))
                .ifPresent(names -> builder.setting(Port.CLIENT_TRANSPORT.flag(), names));
        return start(builder, settings);
    }

    /** A server with the {@link ChosenParts} and its data in {@code directory}. */
    public Kvorum durable(Path directory, String... settings) {
        Kvorum.Builder builder = Kvorum.embedded().dataDirectory(directory).port(0);
        ChosenParts.settings(List.of(), directory).forEach(builder::setting);
        return start(builder, settings);
    }

    private Kvorum start(Kvorum.Builder builder, String... settings) {
        if (!Arrays.asList(settings).contains("listen-peer-urls")) {
            builder.setting("peer-transport", "none");
        }
        for (int i = 0; i < settings.length; i += 2) {
            builder.setting(settings[i], settings[i + 1]);
        }
        Kvorum server = builder.start();
        servers.add(server);
        return server;
    }

    @Override
    public void close() {
        servers.forEach(Kvorum::close);
    }
}
