package io.kvorum.docs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.kvorum.server.Kvorum;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Does what the page for authors of plug-ins says, in an empty folder, with what stands on the pages. */
final class PluginProjectIT {
    private static final Pattern TESTS_RUN =
            Pattern.compile("Tests run: (\\d+), Failures: (\\d+), Errors: 0, Skipped: \\d+\n");

    @TempDir
    static Path shared;

    private static SeparateBuild build;

    @TempDir
    Path directory;

    @BeforeAll
    static void install() throws IOException {
        build = new SeparateBuild(shared);
    }

    @ParameterizedTest
    @CsvSource({
        "storage, STO-5",
        "wal, WAL-1",
        "consensus, CON-5",
        "peer-transport, PEER-4",
        "client-transport, CLI-8",
        "exporter, EXP-5"
    })
    void aNewProjectPassesTheKitButForTheDecisionThatIsLeftToItsAuthor(String port, String rule) throws Exception {
        String output =
                build.run(generate(port), "test", "-Dmaven.test.failure.ignore", "-DargLine=-XX:TieredStopAtLevel=1");

        assertThat(output).contains(rule + " does not hold");
        Matcher tests = TESTS_RUN.matcher(output);
        assertThat(tests.find()).as(output).isTrue();
        assertThat(Integer.parseInt(tests.group(1))).isGreaterThan(5);
        assertThat(Integer.parseInt(tests.group(2))).as(output).isBetween(1, 5);
    }

    @Test
    void withThatDecisionMadeItPassesTheKitAndServes() throws Exception {
        Path project = generate("consensus");
        Path source = project.resolve("src/main/java/com/example/MyConsensus.java");
        Files.writeString(source, Files.readString(source).replace("(0L); // TODO", "(committed); //"));

        assertThat(build.run(project, "package")).containsPattern(TESTS_RUN);

        Path plugins = Files.createDirectory(directory.resolve("plugins"));
        Files.copy(project.resolve("target/mine-1.0-SNAPSHOT.jar"), plugins.resolve("mine.jar"));
        try (Kvorum server = Kvorum.embedded()
                .inMemory()
                .setting("plugin-dir", plugins.toString())
                .setting("consensus", "mine")
                .port(0)
                .start()) {
            HttpRequest put = HttpRequest.newBuilder(URI.create(server.clientEndpoint() + "/v3/kv/put"))
                    .POST(HttpRequest.BodyPublishers.ofString("{\"key\": \"Zm9v\", \"value\": \"YmFy\"}"))
                    .build();
            assertThat(HttpClient.newHttpClient()
                            .send(put, BodyHandlers.ofString())
                            .body())
                    .contains("\"revision\":\"2\"");
        }
    }

    /** Runs the first command of a port's page, with the release of the Maven plug-in that this build has fetched. */
    private Path generate(String port) throws IOException, InterruptedException {
        assumeTrue(build.has("kvorum-archetype-" + port), "the archetypes are not packaged");
        String plugin =
                "org.apache.maven.plugins:maven-archetype-plugin:" + System.getProperty("archetype-plugin.version");
        String command =
                Page.of("docs/plugins/" + port + ".md").blocks("sh").get(0).code();
        build.run(directory, command.replace("mvn -B archetype", plugin).split("[\\s\\\\]+"));
        return directory.resolve("mine");
    }
}
