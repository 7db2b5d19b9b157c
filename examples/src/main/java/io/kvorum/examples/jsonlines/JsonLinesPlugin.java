package io.kvorum.examples.jsonlines;

import io.kvorum.spi.KvorumPlugin;
import io.kvorum.spi.SpiVersion;
import io.kvorum.spi.config.Config;
import io.kvorum.spi.config.ConfigKey;
import io.kvorum.spi.export.Exporter;
import io.kvorum.spi.export.ExporterContext;
import io.kvorum.spi.export.ExporterFactory;
import java.nio.file.Path;
import java.util.List;

/** Provides the exporter {@code json-lines}. */
public final class JsonLinesPlugin implements KvorumPlugin {
    static final ConfigKey<String> DIRECTORY =
            ConfigKey.text("directory", "changes", "Directory for the files of key changes.");

    @Override
    public String name() {
        return "json-lines";
    }

    @Override
    public int spiVersion() {
        return SpiVersion.CURRENT;
    }

    @Override
    public List<ExporterFactory> exporterFactories() {
        return List.of(new Factory());
    }

    static final class Factory implements ExporterFactory {
        @Override
        public String name() {
            return "json-lines";
        }

        @Override
        public List<ConfigKey<?>> configKeys() {
            return List.of(DIRECTORY);
        }

        @Override
        public Exporter create(Config config, ExporterContext context) {
            return new JsonLinesExporter(Path.of(config.get(DIRECTORY)));
        }
    }
}
