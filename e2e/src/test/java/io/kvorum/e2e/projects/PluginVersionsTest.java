package io.kvorum.e2e.projects;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * POMs for others use the build plug-ins of this build. The tests that build them fetch nothing, and would find any other version only
 * on machines where it was left by chance.
 */
final class PluginVersionsTest {
    private static final Pattern PLUGIN = Pattern.compile(
            "<artifactId>(maven-[a-z]+-plugin|protobuf-maven-plugin)</artifactId>\\s*<version>([^<]+)</version>");

    static Stream<Path> poms() throws IOException {
        try (Stream<Path> files = Files.walk(Path.of("src/it"))) {
            return Stream.concat(
                    Stream.of(
                            Path.of("../testkit/archetypes/shared/archetype-resources/pom.xml"),
                            Path.of("../testkit/archetypes/server/src/main/resources/archetype-resources/pom.xml")),
                    files.filter(file -> file.endsWith("pom.xml")).toList().stream());
        }
    }

    @ParameterizedTest
    @MethodSource("poms")
    void aPomForOthersHasThePluginsOfThisBuild(Path pom) throws IOException {
        Map<String, String> ours = plugins(Path.of("../pom.xml"));
        assertThat(ours).containsKey("maven-compiler-plugin").containsAllEntriesOf(plugins(pom));
    }

    private static Map<String, String> plugins(Path file) throws IOException {
        Map<String, String> versions = new HashMap<>();
        PLUGIN.matcher(Files.readString(file))
                .results()
                .forEach((MatchResult plugin) -> versions.put(plugin.group(1), plugin.group(2)));
        return versions;
    }
}
