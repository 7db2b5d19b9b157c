package io.kvorum.server.wiring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kvorum.memory.MemoryPlugin;
import io.kvorum.server.Kvorum;
import io.kvorum.spi.Bytes;
import io.kvorum.spi.KvorumPlugin;
import io.kvorum.spi.SpiVersion;
import io.kvorum.spi.config.Config;
import io.kvorum.spi.export.Exporter;
import io.kvorum.spi.export.ExporterContext;
import io.kvorum.spi.export.ExporterFactory;
import io.kvorum.spi.storage.Keyspace;
import io.kvorum.spi.storage.StorageBackend;
import io.kvorum.spi.storage.StorageContext;
import io.kvorum.spi.storage.StorageDecorator;
import io.kvorum.spi.storage.StorageException;
import io.kvorum.spi.storage.StorageFactory;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** A storage that stays open after a failed start keeps its files locked for the rest of the JVM's life. */
final class FailedStartTest {
    private final AtomicInteger closings = new AtomicInteger();

    @Test
    void theStorageIsClosedIfItsStateCannotBeLoaded() {
        assertThatThrownBy(() -> member(false).start()).hasStackTraceContaining("unreadable row");

        assertThat(closings).hasValue(1);
    }

    @Test
    void theStorageOfAStartedMemberIsClosedOnce() {
        member(true).start().close();

        assertThat(closings).hasValue(1);
    }

    @Test
    void anExporterFactoryThatReturnsNullIsNamed() {
        assertThatThrownBy(() -> member(true)
                        .plugin(new NullExporterPlugin())
                        .setting("exporters", "unfinished")
                        .start())
                .hasMessageContaining("the factory of the exporter \"unfinished\" returned null from create()");

        assertThat(closings).hasValue(1);
    }

    private Kvorum.Builder member(boolean isReadable) {
        return Kvorum.embedded()
                .inMemory()
                .plugin(new CountingPlugin(isReadable, closings))
                .setting("storage", "counting");
    }

    private record NullExporterPlugin() implements KvorumPlugin, ExporterFactory {
        @Override
        public String name() {
            return "unfinished";
        }

        @Override
        public int spiVersion() {
            return SpiVersion.CURRENT;
        }

        @Override
        public List<ExporterFactory> exporterFactories() {
            return List.of(this);
        }

        @Override
        public Exporter create(Config config, ExporterContext context) {
            return null;
        }
    }

    private record CountingPlugin(boolean isReadable, AtomicInteger closings) implements KvorumPlugin, StorageFactory {
        @Override
        public String name() {
            return "counting";
        }

        @Override
        public int spiVersion() {
            return SpiVersion.CURRENT;
        }

        @Override
        public List<StorageFactory> storageFactories() {
            return List.of(this);
        }

        @Override
        public StorageBackend create(Config config, StorageContext context) {
            return new StorageDecorator(
                    new MemoryPlugin().storageFactories().get(0).create(config, context)) {
                @Override
                public Bytes get(Keyspace keyspace, Bytes key) {
                    if (!isReadable) {
                        throw new StorageException("unreadable row", null);
                    }
                    return backend.get(keyspace, key);
                }

                @Override
                public void close() {
                    closings.incrementAndGet();
                    backend.close();
                }
            };
        }
    }
}
