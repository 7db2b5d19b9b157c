package io.kvorum.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.kvorum.server.config.ConfigurationSources;
import io.kvorum.server.config.setting.SettingTable;
import io.kvorum.server.config.source.ConfigurationException;
import io.kvorum.server.config.source.Problem;
import io.kvorum.server.plugin.Part;
import io.kvorum.server.plugin.PluginLoader;
import io.kvorum.server.plugin.PluginRegistry;
import io.kvorum.spi.config.ConfigKey;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Whatever a setting says, a member starts with it, or a sentence says why not. */
@Tag("slow")
final class OddValuesTest {
    private static final PluginRegistry PARTS =
            PluginRegistry.of(PluginLoader.load(OddValuesTest.class.getClassLoader(), Optional.empty()));

    private static final List<String> NUMBERS = List.of(
            "0", "-1", "1", "0x10", "9223372036854775807", "18446744073709551616", "1e9", "5s", "k", "", " ", "\r");
    private static final List<String> TIMES =
            List.of("0", "0s", "-1s", "1ns", "2562047h", "9999999999h", "5", "s", "", " ", "\r");
    private static final List<String> TEXTS = List.of("", " ", ",", "=", "*", "a,,b", "-", "0", "/", "\u00a0", "\r");

    private static final List<String> MEMORY = List.of("--storage=memory", "--wal=memory", "--peer-transport=none");
    private static final List<String> DISK = List.of("--peer-transport=none");

    @TempDir
    Path directory;

    @Test
    void aMemberInMemoryStartsWithAllOddValuesThatAreTaken() {
        Map<String, List<String>> taken = taken(MEMORY, "");
        for (int seed = 1; seed <= 3; seed++) {
            start(Kvorum.embedded().inMemory(), choice(taken, new Random(seed)));
        }
    }

    @Test
    void logAndStorageOnDiskStartWithAllOddValuesThatAreTaken() {
        Map<String, String> settings = choice(taken(DISK, "storage-"), new Random(4));
        settings.putAll(choice(taken(DISK, "wal-"), new Random(5)));
        start(Kvorum.embedded().dataDirectory(directory.resolve("data")), settings);
    }

    private static void start(Kvorum.Builder member, Map<String, String> settings) {
        settings.forEach(member::setting);
        try (Kvorum started = member.port(0).start()) {
            assertThat(started.clientEndpoint()).as(settings.toString()).isNotNull();
        }
    }

    /** Tries each value of each setting whose name begins so; gives those that are taken. */
    private static Map<String, List<String>> taken(List<String> flags, String prefix) {
        Map<String, List<String>> taken = new TreeMap<>();
        keys().forEach((name, key) -> {
            if (!name.startsWith(prefix)) {
                return;
            }
            List<String> values = switch (key.type()) {
                case "number", "bytes" -> NUMBERS;
                case "duration" -> TIMES;
                default -> TEXTS;
            };
            List<String> good =
                    values.stream().filter(value -> isTaken(flags, name, value)).toList();
            if (values != TEXTS && !good.isEmpty()) {
                taken.put(name, good);
            }
        });
        return taken;
    }

    private static Map<String, String> choice(Map<String, List<String>> taken, Random random) {
        Map<String, String> choice = new TreeMap<>();
        taken.forEach((name, values) -> choice.put(name, values.get(random.nextInt(values.size()))));
        return choice;
    }

    private static boolean isTaken(List<String> flags, String name, String value) {
        String[] line = Stream.concat(flags.stream(), Stream.of("--" + name + "=" + value))
                .toArray(String[]::new);
        try {
            new ConfigurationSources(line, Map.of(), Optional::empty).read(folder -> PARTS);
            return true;
        } catch (ConfigurationException refused) {
            assertThat(refused.problems())
                    .extracting(Problem::message)
                    .allSatisfy(sentence ->
                            assertThat(sentence).doesNotContain("Exception").hasSizeGreaterThan(20));
            return false;
        } catch (RuntimeException crash) {
            throw new AssertionError("--" + name + "=" + value, crash);
        }
    }

    private static Map<String, ConfigKey<?>> keys() {
        Map<String, ConfigKey<?>> keys = new TreeMap<>();
        SettingTable.create().settings().forEach(setting -> keys.put(setting.name(), setting.key()));
        for (Part part : PARTS.parts()) {
            part.factory().configKeys().forEach(key -> keys.putIfAbsent(part.settingName(key), key));
        }
        return keys;
    }
}
