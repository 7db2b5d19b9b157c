package io.kvorum.server.config;

import static org.assertj.core.api.Assertions.assertThat;

import io.kvorum.server.config.ConfigurationSources.Request;
import io.kvorum.server.plugin.PluginLoader;
import io.kvorum.server.plugin.PluginRegistry;
import io.kvorum.spi.KvorumPlugin;
import io.kvorum.spi.SpiVersion;
import io.kvorum.spi.wal.WalFactory;
import io.kvorum.spi.wal.WalFactoryDecorator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Which log a member has where the default one cannot work. */
final class LogChoiceTest {
    private static final String MISSING = "log chronicle misses a flag";

    @Test
    void aLogThatReadsTheSameDataTakesThePlaceOfADefaultThatCannotWork() {
        Configuration chosen = read(true);
        assertThat(nameOfLog(chosen)).isEqualTo("file");
        assertThat(Printout.effective(chosen)).containsPattern("(?m)^wal: file +# adjusted default: " + MISSING + "$");
    }

    @Test
    void whatIsAskedForIsChosenWhateverKeepsItFromWorking() {
        assertThat(nameOfLog(read(true, "--wal=chronicle"))).isEqualTo("chronicle");
        assertThat(nameOfLog(read(true, "--wal=memory"))).isEqualTo("memory");
        assertThat(nameOfLog(read(true, "--wal-chronicle-segment-bytes=16m"))).isEqualTo("chronicle");
        assertThat(nameOfLog(read(true, "--unsafe-no-fsync"))).isEqualTo("file");
    }

    @Test
    void theDefaultStaysWhereItWorks() {
        assertThat(nameOfLog(read(false))).isEqualTo("chronicle");
        assertThat(nameOfLog(read(false, "--wal=file"))).isEqualTo("file");
    }

    private static String nameOfLog(Configuration configuration) {
        return configuration.parts().wal().orElseThrow().name();
    }

    private static Configuration read(boolean withoutFlag, String... flags) {
        Stream<KvorumPlugin> plugins =
                PluginLoader.load(LogChoiceTest.class.getClassLoader(), Optional.empty()).stream()
                        .map(plugin ->
                                withoutFlag && plugin.name().equals("wal-chronicle") ? hindered(plugin) : plugin);
        PluginRegistry registry = PluginRegistry.of(plugins.toList());
        return ((Request.Start) new ConfigurationSources(flags, Map.of()).read(folder -> registry)).configuration();
    }

    private static KvorumPlugin hindered(KvorumPlugin plugin) {
        return new KvorumPlugin() {
            @Override
            public String name() {
                return plugin.name();
            }

            @Override
            public int spiVersion() {
                return SpiVersion.CURRENT;
            }

            @Override
            public List<WalFactory> walFactories() {
                return plugin.walFactories().stream()
                        .map(log -> log.name().equals("chronicle") ? new Hindered(log) : log)
                        .toList();
            }
        };
    }

    /** A log that finds out that it cannot work in this process. */
    private static final class Hindered extends WalFactoryDecorator {
        Hindered(WalFactory log) {
            super(log);
        }

        @Override
        public Optional<String> obstacle() {
            return Optional.of(MISSING);
        }
    }
}
