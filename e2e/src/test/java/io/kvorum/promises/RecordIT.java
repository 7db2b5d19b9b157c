package io.kvorum.promises;

import static org.assertj.core.api.Assertions.assertThat;

import io.kvorum.promises.surface.SurfaceComparison;
import io.kvorum.server.Kvorum;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Writes down what this build promises, and finds all of it in the same build. With {@code -Dkvorum.promises.record=NAME} the
 * record is kept as that of a release.
 */
final class RecordIT {
    @TempDir
    Path directory;

    @Test
    void theRecordOfThisBuildIsWholeAndMissesNothingInIt() throws IOException {
        Release release = Optional.ofNullable(System.getProperty("kvorum.promises.record"))
                .map(Release::of)
                .orElseGet(() -> new Release(directory.resolve("present")));
        Files.createDirectories(release.folder());
        release.keepSurface();
        ProgramsJar.write(release.programs());
        try (Kvorum server = RouteNames.startServer()) {
            for (Map.Entry<String, Names> kind : kinds(server).entrySet()) {
                SortedSet<String> names = kind.getValue().present();
                assertThat(names).as(kind.getKey()).isNotEmpty();
                release.keep(kind.getKey(), names);
                assertThat(kind.getValue().missing(release.names(kind.getKey())))
                        .isEmpty();
                assertThat(kind.getValue().missing(List.of("/none"))).containsExactly("/none");
            }
        }
        Path again = directory.resolve("again.jar");
        Release.writeSurface(again);
        assertThat(again).hasSameBinaryContentAs(release.surface());
        assertThat(new SurfaceComparison(release.surface(), again).breaks()).isEmpty();
    }

    private static Map<String, Names> kinds(Kvorum server) {
        SettingNames settings = new SettingNames();
        return new TreeMap<>(Map.of(
                "flags",
                settings::flags,
                "variables",
                settings::variables,
                "file-keys",
                settings::fileKeys,
                "messages",
                new MessageNames(),
                "commands",
                new CommandNames(),
                "tools",
                new ToolNames(),
                "chart-values",
                new ChartNames(),
                "routes",
                new RouteNames(server)));
    }
}
