package io.kvorum.promises;

import static org.assertj.core.api.Assertions.assertThat;

import io.kvorum.e2e.fixtures.ServerProcess;
import io.kvorum.promises.program.EmbeddedProgram;
import io.kvorum.promises.program.SimulatedProgram;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.SortedSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Programs that were compiled with earlier releases run on this one as they are (docs/spi-policy.md). */
final class EarlierProgramsIT {
    private static final String FIRST = "had nothing, put at 2, got bar, saw bar";

    @TempDir
    Path directory;

    static Stream<Release> releases() {
        return Release.all().stream();
    }

    static List<Release> oldestAndNewest() {
        return Release.oldestAndNewest(Release.all());
    }

    static Stream<Release> oldest() {
        return releases().limit(1);
    }

    static Stream<Release> later() {
        return releases().skip(1);
    }

    /** With SPI 1.7, the Redis example replaced the transports {@code line} and {@code words}. */
    private static boolean hasRedisExample(Release release) {
        return release.spiVersion() >= 1007;
    }

    /** The expected output for each of {@link #servers}. Only the first release's line transport reports the revision of a put. */
    private static List<String> answers(Release release) {
        if (hasRedisExample(release)) {
            return List.of(FIRST, "had bar, put at 3, got bar, saw bar", FIRST, FIRST, FIRST + "; :1");
        }
        String line = release.toString().equals("03758f01") ? "; ok 3, text" : "; ok, text";
        return List.of(
                FIRST, "had bar, put at 3, got bar, saw bar", FIRST, FIRST, FIRST + line, FIRST + "; ok 3, text");
    }

    /** One for each port of the plug-ins, and one more for the files that the first has left. */
    private List<String> servers(Release release, String more) {
        String files = "wal=single-file storage=whole-file data-dir=" + directory.resolve("data") + more;
        Stream<String> transports = hasRedisExample(release)
                ? Stream.of("redis client-transport-redis-urls=redis://127.0.0.1:0")
                : Stream.of("line client-transport-line-port=" + ServerProcess.freePort(), "grpc,http,words");
        return Stream.concat(
                        Stream.of(files, files, "consensus=at-once" + more, "peer-transport=same-process" + more),
                        transports.map(transport -> "client-transports=" + transport + more))
                .toList();
    }

    @ParameterizedTest
    @MethodSource("oldestAndNewest")
    void aServerWithPluginsAmongItsLibraries(Release release) throws IOException {
        assertThat(run(
                        release,
                        EmbeddedProgram.class,
                        "had ",
                        servers(release, "").toArray(String[]::new)))
                .isEqualTo(answers(release));
    }

    @ParameterizedTest
    @MethodSource("releases")
    void pluginsInTheFolder(Release release) throws Exception {
        Path plugins = Files.createDirectory(directory.resolve("plugins"));
        Files.copy(release.programs(), plugins.resolve("programs.jar"));
        List<String> servers = servers(release, " plugin-dir=" + plugins);
        // The transport "words" comes last, and needs a library of the server.
        int count = hasRedisExample(release) ? servers.size() : servers.size() - 1;
        for (int i = 0; i < count; i++) {
            assertThat(EmbeddedProgram.run(servers.get(i)))
                    .as(servers.get(i))
                    .isEqualTo(answers(release).get(i));
        }
    }

    @ParameterizedTest
    @MethodSource("oldest")
    void testsThatExtendTheContractKit(Release release) throws IOException {
        List<String> tests = Stream.of("SingleFile", "WholeFile", "AtOnce", "SameProcess")
                .map(part -> release.program(part + "ContractTest"))
                .toList();
        assertThat(run(release, ContractProgram.class, "result ", tests.toArray(String[]::new)))
                .isEqualTo(tests.stream()
                        .map(test -> "result " + test + ": some passed, 0 failed")
                        .toList());
    }

    @ParameterizedTest
    @MethodSource("oldest")
    void aRunOfTheSimulation(Release release) throws IOException {
        assertThat(run(release, SimulatedProgram.class, "violations ", directory.toString()))
                .containsExactly("violations [], wrote true");
    }

    @Tag("deep")
    @ParameterizedTest
    @MethodSource("later")
    void theProgramsOfLaterReleases(Release release) throws IOException {
        aServerWithPluginsAmongItsLibraries(release);
        testsThatExtendTheContractKit(release);
        aRunOfTheSimulation(release);
    }

    @Test
    void commandsAreStillKnown() {
        SortedSet<String> present = new CommandNames().present(); // Starts a process for each command.
        assertThat(Release.all()).allSatisfy(release -> assertThat(present).containsAll(release.names("commands")));
    }

    /** The lines that begin with a word, of all that the program prints. */
    private static List<String> run(Release release, Class<?> program, String begin, String... arguments)
            throws IOException {
        String printed = JavaProgram.run(List.of(release.programs()), program.getName(), arguments);
        List<String> lines =
                printed.lines().filter(line -> line.startsWith(begin)).toList();
        assertThat(lines).as(printed).isNotEmpty();
        return lines;
    }
}
