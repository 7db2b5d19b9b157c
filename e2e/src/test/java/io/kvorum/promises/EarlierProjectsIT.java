package io.kvorum.promises;

import static org.assertj.core.api.Assertions.assertThat;

import io.kvorum.docs.SeparateBuild;
import io.kvorum.e2e.Http;
import io.kvorum.promises.program.EmbeddedProgram;
import io.kvorum.server.earlier.PackedDirectory;
import io.kvorum.server.process.PackagedServer;
import io.kvorum.server.process.ServerProcess;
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
        return projectsFor("consensus", "storage", "service");
    }

    static Stream<Arguments> engineProjects() {
        return projectsFor("consensus", "storage");
    }

    static Stream<Arguments> serviceProjects() {
        return projectsFor("service");
    }

    private static Stream<Arguments> projectsFor(String... points) {
        return Release.all().stream()
                .flatMap(release -> Stream.of(points)
                        .filter(point -> Files.exists(release.project(point)))
                        .map(point -> Arguments.of(release, point)));
    }

    @ParameterizedTest
    @MethodSource("engineProjects")
    void thePluginAsBuiltThenServes(Release release, String point) throws Exception {
        unpack(release.project(point));
        String settings = "wal=chronicle storage=mapdb " + point + "=mine plugin-dir="
                + project.resolve("target/plugins") + " data-dir=" + project.resolve("data");

        assertThat(EmbeddedProgram.run(settings)).isEqualTo("had nothing, put at 2, got bar, saw bar");
        assertThat(EmbeddedProgram.run(settings)).isEqualTo("had bar, put at 3, got bar, saw bar");
    }

    @ParameterizedTest
    @MethodSource("serviceProjects")
    void theCompiledServiceRespondsToCalls(Release release, String point) throws IOException {
        unpack(release.project(point));

        try (ServerProcess server =
                ServerProcess.in(project, "--services=mine", "--plugin-dir=" + project.resolve("target/plugins"))) {
            String url = server.start().endpoint() + "/v3/counter/increment";
            assertThat(Http.post(url, "{\"key\": \"visits\"}").body()).contains("\"value\":\"1\"");
            assertThat(Http.post(url, "{\"key\": \"visits\"}").body()).contains("\"value\":\"2\"");
        }
    }

    @ParameterizedTest
    @MethodSource("projects")
    void itsCompiledTestsPassAndItsSourcesCompile(Release release, String point) throws Exception {
        unpack(release.project(point));

        String output =
                build.run(project, "surefire:test", THIS_RELEASE, "-Dseeds=1", "-DargLine=-XX:TieredStopAtLevel=1");
        assertThat(output).containsPattern("Tests run: [1-9].* in com.example.MyContractTest");
        if (!point.equals("service")) { // The service archetype generates no simulation test.
            assertThat(output).containsPattern("Tests run: [1-9].* in com.example.MySimulationTest");
        }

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
