package io.kvorum.server.plugin;

import static org.assertj.core.api.Assertions.assertThat;

import io.kvorum.api.rpc.Services;
import io.kvorum.e2e.fixtures.PluginJar;
import io.kvorum.server.Kvorum;
import io.kvorum.spi.KvorumPlugin;
import io.kvorum.spi.SpiVersion;
import io.kvorum.spi.client.ClientTransport;
import io.kvorum.spi.client.ClientTransportContext;
import io.kvorum.spi.client.ClientTransportFactory;
import io.kvorum.spi.config.Config;
import io.kvorum.spi.config.ConfigKey;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class TransportClassLoaderTest {
    @Test
    void aClientTransportRunsWithItsOwnContextClassLoaderUntilItIsClosed(@TempDir Path plugins) {
        PluginJar.write(plugins.resolve("recording.jar"), RecordingPlugin.class);
        Path calls = plugins.resolve("calls.txt");

        Kvorum.embedded()
                .inMemory()
                .port(0)
                .setting("plugin-dir", plugins.toString())
                .setting("client-transports", "grpc,recording")
                .setting("client-transport-recording-file", calls.toString())
                .start()
                .close();

        assertThat(calls).hasContent("bind true\nserve true\ndrain true\nclose true\n");
    }

    /** A client transport that writes to a file whether each call has the plug-in's context class loader. */
    public static final class RecordingPlugin implements KvorumPlugin, ClientTransportFactory, ClientTransport {
        private static final ConfigKey<String> FILE = ConfigKey.text("file", "", "File that receives the calls.");

        private volatile String file = "";

        @Override
        public String name() {
            return "recording";
        }

        @Override
        public int spiVersion() {
            return SpiVersion.CURRENT;
        }

        @Override
        public List<ClientTransportFactory> clientTransportFactories() {
            return List.of(this);
        }

        @Override
        public List<ConfigKey<?>> configKeys() {
            return List.of(FILE);
        }

        @Override
        public ClientTransport create(Config config, ClientTransportContext context) {
            file = config.get(FILE);
            return this;
        }

        @Override
        public void bind() {
            recordCall("bind");
        }

        @Override
        public List<String> boundUrls() {
            return List.of();
        }

        @Override
        public void serve(Services services) {
            recordCall("serve");
        }

        @Override
        public void drain(Duration limit) {
            recordCall("drain");
        }

        @Override
        public void close() {
            recordCall("close");
        }

        private void recordCall(String method) {
            boolean isOwnLoader =
                    getClass().getClassLoader().equals(Thread.currentThread().getContextClassLoader());
            try {
                Files.writeString(
                        Path.of(file),
                        method + " " + isOwnLoader + "\n",
                        StandardOpenOption.CREATE,
                        StandardOpenOption.APPEND);
            } catch (IOException failure) {
                throw new UncheckedIOException(failure);
            }
        }
    }
}
