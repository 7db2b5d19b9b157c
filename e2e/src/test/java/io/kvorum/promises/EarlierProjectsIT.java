package io.kvorum.promises;

import static org.assertj.core.api.Assertions.assertThat;

import io.kvorum.docs.SeparateBuild;
import io.kvorum.promises.program.EmbeddedProgram;
import io.kvorum.server.earlier.PackedDirectory;
import io.kvorum.server.process.PackagedServer;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** The projects that earlier releases generated from their archetypes work with this one: as built then, and from their sources. */
final class EarlierProjectsIT {
    private static final String THIS_RELEASE = "-Dkvorum.version=" + PackagedServer.VERSION;

    private static SeparateBuild build;

    @TempDir
    Path project;

    @BeforeAll
    static void installThisRelease(@TempDir Path directory) throws IOException {
        build = new SeparateBuild(directory);
    }

    static Stream<Arguments> projects() {
        return Release.all().stream()
                .flatMap(release -> Stream.of("consensus", "storage")
                        .filter(point -> Files.exists(release.project(point)))
                        .map(point -> Arguments.of(release, point)));
    }

    @ParameterizedTest
    @MethodSource("projects")
    void thePluginAsBuiltThenServes(Release release, String point) throws Exception {
        unpack(release.project(point));
        String settings = "wal=chronicle storage=mapdb " + point + "=mine plugin-dir="
                + project.resolve("target/plugins") + " data-dir=" + project.resolve("data");

        assertThat(EmbeddedProgram.run(settings)).isEqualTo("had nothing, put at 2, got bar, saw bar");
        assertThat(EmbeddedProgram.run(settings)).isEqualTo("had bar, put at 3, got bar, saw bar");
    }

    @ParameterizedTest
    @MethodSource("projects")
    void itsCompiledTestsPassAndItsSourcesCompile(Release release, String point) throws Exception {
        unpack(release.project(point));

        assertThat(build.run(project, "surefire:test", THIS_RELEASE, "-Dseeds=1", "-DargLine=-XX:TieredStopAtLevel=1"))
                .containsPattern("Tests run: [1-9].* in com.example.MyContractTest")
                .containsPattern("Tests run: [1-9].* in com.example.MySimulationTest");

        Files.move(project.resolve("target"), project.resolve("built-then"));
        build.run(project, "test-compile", THIS_RELEASE);
        assertThat(project.resolve("target/test-classes/com/example/MyContractTest.class"))
                .exists();
    }

    private void unpack(Path zip) throws IOException {
        try (InputStream packed = Files.newInputStream(zip)) {
            PackedDirectory.unpack(packed, project);
        }
    }
}
