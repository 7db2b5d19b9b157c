package io.kvorum.e2e.cluster;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.kvorum.server.process.ChosenParts;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** The failure tests with {@code --consensus=ratis}, loaded as a plug-in. */
final class RatisFailuresIT extends FailuresIT {
    @Override
    List<String> consensusFlags() {
        Optional<Path> plugins = ChosenParts.pluginFolder("consensus", "ratis");
        assumeTrue(plugins.isPresent(), "module consensus-ratis has not been packaged");
        return List.of("--consensus=ratis", "--plugin-dir=" + plugins.orElseThrow());
    }
}
