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
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The projects that the last release generated from its archetypes work with this build: as built then, and from their sources. */
final class BaselineProjectsIT {
    private static final String THIS_RELEASE = "-Dkvorum.version=" + PackagedServer.VERSION;
    private static final List<String> SIMULATED_POINTS = List.of("consensus", "storage", "wal");

    private static SeparateBuild build;

    @TempDir
    Path directory;

    @BeforeAll
    static void installThisRelease(@TempDir Path repository) throws IOException {
        build = new SeparateBuild(repository);
    }

    /** Services have a test of their own, and {@link BaselineProgramsIT} serves with the code of the client transport. */
    @ParameterizedTest
    @ValueSource(
            strings = {"authenticator", "consensus", "exporter", "interceptor", "peer-transport", "storage", "wal"})
    void thePluginAsBuiltThenServes(String point) throws Exception {
        unpack(point);
        String selection = switch (point) {
            case "authenticator", "interceptor" -> point + "s=mine";
            case "exporter" -> "exporters=mine exporter-mine-directory=" + directory.resolve("changes");
            default -> point + "=mine";
        };
        String settings = "wal=chronicle storage=mapdb " + selection + " plugin-dir="
                + directory.resolve("target/plugins") + " data-dir=" + directory.resolve("data");

        assertThat(EmbeddedProgram.run(settings)).isEqualTo("had nothing, put at 2, got bar, saw bar");
        assertThat(EmbeddedProgram.run(settings)).isEqualTo("had bar, put at 3, got bar, saw bar");
    }

    @Test
    void theCompiledServiceRespondsToCalls() throws IOException {
        unpack("service");
        try (ServerProcess server =
                ServerProcess.in(directory, "--services=mine", "--plugin-dir=" + directory.resolve("target/plugins"))) {
            String url = server.start().endpoint() + "/v3/mine/increment";
            assertThat(Http.post(url, "{\"key\": \"visits\"}").body()).contains("\"value\":\"1\"");
            assertThat(Http.post(url, "{\"key\": \"visits\"}").body()).contains("\"value\":\"2\"");
        }
    }

    /** Each project takes two runs of Maven, so the gate builds only these. */
    @ParameterizedTest
    @ValueSource(strings = {"consensus", "storage"})
    @Tag("deep")
    void itsCompiledTestsPassAndItsSourcesCompile(String point) throws Exception {
        assertTestsPassAndSourcesCompile(point);
    }

    @Tag("deep")
    @ParameterizedTest
    @ValueSource(
            strings = {
                "authenticator",
                "client-transport",
                "exporter",
                "interceptor",
                "peer-transport",
                "service",
                "wal"
            })
    void theOtherProjectsWorkToo(String point) throws Exception {
        assertTestsPassAndSourcesCompile(point);
    }

    private void assertTestsPassAndSourcesCompile(String point) throws Exception {
        unpack(point);
        String output = build.run(
                directory,
                "surefire:test",
                THIS_RELEASE,
                "-Dseeds=1",
                "-Dkvorum.fuzz.seeds=200",
                "-DargLine=-XX:TieredStopAtLevel=1");
        assertThat(output).containsPattern("Tests run: [1-9].* in com.example(.mine)?.MyContractTest");
        if (SIMULATED_POINTS.contains(point)) {
            assertThat(output).containsPattern("Tests run: [1-9].* in com.example(.mine)?.MySimulationTest");
        }

        Files.move(directory.resolve("target"), directory.resolve("built-then"));
        build.run(directory, "test-compile", THIS_RELEASE);
        assertThat(directory.resolve("target/test-classes"))
                .isDirectoryRecursivelyContaining("glob:**/MyContractTest.class");
    }

    private void unpack(String point) throws IOException {
        try (InputStream packed = Files.newInputStream(Baseline.project(point))) {
            PackedDirectory.unpack(packed, directory);
        }
    }
}
