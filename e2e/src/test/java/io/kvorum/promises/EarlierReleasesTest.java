package io.kvorum.promises;

import static org.assertj.core.api.Assertions.assertThat;

import io.kvorum.promises.surface.SurfaceComparison;
import io.kvorum.server.Kvorum;
import io.kvorum.spi.SpiVersion;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * What worked with an earlier release works with this one (docs/spi-policy.md). A failure names what is missing: give it back, and let it
 * lead to what took its place.
 */
@Tag("slow")
final class EarlierReleasesTest {
    @TempDir
    Path directory;

    static Stream<Release> releases() {
        return Release.all().stream();
    }

    @ParameterizedTest
    @MethodSource("releases")
    void programsFindAllThatTheyWereCompiledAgainst(Release release) {
        Path present = directory.resolve("present.jar");
        Release.writeSurface(present);
        SurfaceComparison comparison = new SurfaceComparison(release.surface(), present);
        assertThat(comparison.breaks()).isEmpty();
        if (comparison.additions().stream().anyMatch(name -> name.matches("io\\.kvorum\\.(spi|api)\\..*"))) {
            assertThat(SpiVersion.CURRENT)
                    .as(
                            "the version of the SPI, which tells earlier servers that a plug-in may need more than they have")
                    .isGreaterThan(release.spiVersion());
        }
    }

    @TestFactory
    Stream<DynamicTest> namesAreStillKnown() {
        SettingNames settings = new SettingNames();
        Map<String, Names> kinds = Map.of(
                "flags", settings::flags,
                "variables", settings::variables,
                "file-keys", settings::fileKeys,
                "messages", new MessageNames());
        return releases()
                .flatMap(release -> kinds.entrySet().stream()
                        .map(kind -> DynamicTest.dynamicTest(
                                kind.getKey() + " of " + release,
                                () -> assertThat(kind.getValue().missing(release.names(kind.getKey())))
                                        .isEmpty())));
    }

    static Stream<Release> releasesWithToolsAndChart() {
        return releases().dropWhile(release -> !release.equals(Release.of("3f42e434")));
    }

    @ParameterizedTest
    @MethodSource("releasesWithToolsAndChart")
    void theToolsFlagsAndTheChartsValuesAreStillKnown(Release release) {
        assertThat(new ToolNames().missing(release.names("tools"))).isEmpty();
        assertThat(new ChartNames().missing(release.names("chart-values"))).isEmpty();
    }

    @ParameterizedTest
    @MethodSource("releases")
    void pathsAreStillAnswered(Release release) {
        try (Kvorum server = RouteNames.startServer()) {
            assertThat(new RouteNames(server).missing(release.names("routes"))).isEmpty();
        }
    }
}
