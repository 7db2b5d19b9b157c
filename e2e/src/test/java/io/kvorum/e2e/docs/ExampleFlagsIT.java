package io.kvorum.e2e.docs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.kvorum.e2e.fixtures.Page;
import io.kvorum.server.config.ConfigurationSources;
import io.kvorum.server.config.ConfigurationSources.Request;
import io.kvorum.server.plugin.Part;
import io.kvorum.server.plugin.PluginLoader;
import io.kvorum.server.plugin.PluginRegistry;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** The packaged examples, beside the plug-ins of the server and the optional ones, which are on the class path here. */
final class ExampleFlagsIT {
    private static final Pattern ROW = Pattern.compile("(?m)^\\| \\[`([a-z-]+)`].*?\\| `(--[^`]+)` \\|");

    @Test
    void theFlagInTheIndexSelectsEachExample() {
        Path folder = Path.of("../examples/target/plugins");
        assumeTrue(Files.exists(folder), "examples is not packaged");
        PluginRegistry plugins = PluginRegistry.of(PluginLoader.load(getClass().getClassLoader(), Optional.of(folder)));
        List<MatchResult> rows =
                ROW.matcher(Page.of("examples/README.md").text()).results().toList();

        assertThat(rows)
                .extracting(row -> row.group(1))
                .containsExactlyInAnyOrder(folder.toFile().list());
        for (MatchResult row : rows) {
            Request request = new ConfigurationSources(new String[] {row.group(2)}, Map.of()).read(ignored -> plugins);
            assertThat(((Request.Start) request).configuration().parts().all())
                    .extracting(Part::name)
                    .contains(row.group(1));
        }
    }
}
