package io.kvorum.e2e.docs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.kvorum.e2e.fixtures.Page;
import io.kvorum.server.config.ConfigurationSources;
import io.kvorum.server.config.ConfigurationSources.Request;
import io.kvorum.server.plugin.Part;
import io.kvorum.server.plugin.PluginLoader;
import io.kvorum.server.plugin.PluginRegistry;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The packaged examples, installed together with the optional plug-ins, whose names they must not take. */
final class ExampleFlagsIT {
    private static final Pattern ROW = Pattern.compile("(?m)^\\| \\[`([a-z-]+)`].*?\\| `(--[^`]+)` \\|");

    @Test
    void theFlagInTheIndexSelectsEachExample(@TempDir Path installed) throws IOException {
        Path folder = Path.of("../examples/target/plugins");
        assumeTrue(Files.exists(folder), "examples is not packaged");
        List<String> examples = List.of(folder.toFile().list());
        for (String example : examples) {
            Files.createSymbolicLink(
                    installed.resolve(example), folder.resolve(example).toRealPath());
        }
        for (String module : List.of("storage-rocksdb", "consensus-ratis", "consensus-journal")) {
            Path plugin = Path.of("..", module, "target/plugin");
            assumeTrue(Files.exists(plugin), module + " is not packaged");
            Files.createSymbolicLink(installed.resolve(module), plugin.toRealPath());
        }
        PluginRegistry plugins =
                PluginRegistry.of(PluginLoader.load(getClass().getClassLoader(), Optional.of(installed)));
        List<MatchResult> rows =
                ROW.matcher(Page.of("examples/README.md").text()).results().toList();

        assertThat(rows).extracting(row -> row.group(1)).containsExactlyInAnyOrderElementsOf(examples);
        for (MatchResult row : rows) {
            Request request = new ConfigurationSources(new String[] {row.group(2)}, Map.of()).read(ignored -> plugins);
            assertThat(((Request.Start) request).configuration().parts().all())
                    .extracting(Part::name)
                    .contains(row.group(1));
        }
    }
}
