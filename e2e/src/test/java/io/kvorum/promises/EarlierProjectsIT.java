package io.kvorum.promises;

import static org.assertj.core.api.Assertions.assertThat;

import io.kvorum.e2e.fixtures.Http;
import io.kvorum.e2e.fixtures.PackagedServer;
import io.kvorum.e2e.fixtures.PackedDirectory;
import io.kvorum.e2e.fixtures.SeparateBuild;
import io.kvorum.e2e.fixtures.ServerProcess;
import io.kvorum.promises.program.EmbeddedProgram;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The projects that earlier releases generated from their archetypes work with this one: as built then, and from their sources. */
final class EarlierProjectsIT {
    private static final String THIS_RELEASE = "-Dkvorum.version=" + PackagedServer.VERSION;
    private static final List<String> POINTS = List.of(
            "authenticator",
            "client-transport",
            "consensus",
            "exporter",
            "interceptor",
            "peer-transport",
            "service",
            "storage",
            "wal");
    private static final List<String> SIMULATED_POINTS = List.of("consensus", "storage", "wal");

    private static SeparateBuild build;

    @TempDir
    Path directory;

    @BeforeAll
    static void installThisRelease(@TempDir Path repository) throws IOException {
        build = new SeparateBuild(repository);
    }

    /** Services have a test of their own, and {@link EarlierProgramsIT} serves with the code of the client transport. */
    static Stream<Project> embeddedProjects() {
        return projects(POINTS, UnaryOperator.identity())
                .filter(project -> !List.of("service", "client-transport").contains(project.point()));
    }

    static Stream<Project> gateServices() {
        return projects(List.of("service"), Release::oldestAndNewest);
    }

    /** Each project takes two runs of Maven, so the gate builds only the oldest consensus and the newest storage. */
    static Stream<Project> gateProjects() {
        return Stream.concat(
                projects(List.of("consensus"), releases -> List.of(releases.get(0))),
                projects(List.of("storage"), releases -> List.of(releases.get(releases.size() - 1))));
    }

    static Stream<Project> otherProjects() {
        List<Project> gate = gateProjects().toList();
        return projects(POINTS, UnaryOperator.identity()).filter(project -> !gate.contains(project));
    }

    /** For each extension point, selects among the releases that have its project. */
    private static Stream<Project> projects(List<String> points, UnaryOperator<List<Release>> selection) {
        return points.stream().flatMap(point -> {
            List<Release> recorded = Release.all().stream()
                    .filter(release -> Files.exists(release.project(point)))
                    .toList();
            return selection.apply(recorded).stream().map(release -> new Project(release, point));
        });
    }

    @ParameterizedTest
    @MethodSource("embeddedProjects")
    void thePluginAsBuiltThenServes(Project project) throws Exception {
        project.unpack(directory);
        String selection = switch (project.point()) {
            case "authenticator", "interceptor" -> project.point() + "s=mine";
            case "exporter" -> "exporters=mine exporter-mine-directory=" + directory.resolve("changes");
            default -> project.point() + "=mine";
        };
        String settings = "wal=chronicle storage=mapdb " + selection + " plugin-dir="
                + directory.resolve("target/plugins") + " data-dir=" + directory.resolve("data");

        assertThat(EmbeddedProgram.run(settings)).isEqualTo("had nothing, put at 2, got bar, saw bar");
        assertThat(EmbeddedProgram.run(settings)).isEqualTo("had bar, put at 3, got bar, saw bar");
    }

    @ParameterizedTest
    @MethodSource("gateServices")
    void theCompiledServiceRespondsToCalls(Project project) throws IOException {
        project.unpack(directory);
        assertServiceResponds(project);
    }

    @ParameterizedTest
    @MethodSource("gateProjects")
    void itsCompiledTestsPassAndItsSourcesCompile(Project project) throws Exception {
        project.unpack(directory);
        assertTestsPassAndSourcesCompile(project);
    }

    @Tag("deep")
    @ParameterizedTest
    @MethodSource("otherProjects")
    void theOtherProjectsWorkToo(Project project) throws Exception {
        project.unpack(directory);
        if (project.point().equals("service")) {
            assertServiceResponds(project);
        }
        assertTestsPassAndSourcesCompile(project);
    }

    private void assertServiceResponds(Project project) {
        // Later archetypes name the path after the artifact.
        String path = project.release().toString().equals("4a5727c9") ? "/v3/counter/increment" : "/v3/mine/increment";
        try (ServerProcess server =
                ServerProcess.in(directory, "--services=mine", "--plugin-dir=" + directory.resolve("target/plugins"))) {
            String url = server.start().endpoint() + path;
            assertThat(Http.post(url, "{\"key\": \"visits\"}").body()).contains("\"value\":\"1\"");
            assertThat(Http.post(url, "{\"key\": \"visits\"}").body()).contains("\"value\":\"2\"");
        }
    }

    private void assertTestsPassAndSourcesCompile(Project project) throws Exception {
        String output = build.run(
                directory,
                "surefire:test",
                THIS_RELEASE,
                "-Dseeds=1",
                "-Dkvorum.fuzz.seeds=200",
                "-DargLine=-XX:TieredStopAtLevel=1");
        assertThat(output).containsPattern("Tests run: [1-9].* in com.example(.mine)?.MyContractTest");
        if (SIMULATED_POINTS.contains(project.point())) {
            assertThat(output).containsPattern("Tests run: [1-9].* in com.example(.mine)?.MySimulationTest");
        }

        Files.move(directory.resolve("target"), directory.resolve("built-then"));
        build.run(directory, "test-compile", THIS_RELEASE);
        assertThat(directory.resolve("target/test-classes"))
                .isDirectoryRecursivelyContaining("glob:**/MyContractTest.class");
    }

    record Project(Release release, String point) {
        void unpack(Path directory) throws IOException {
            try (InputStream packed = Files.newInputStream(release.project(point))) {
                PackedDirectory.unpack(packed, directory);
            }
        }
    }
}
