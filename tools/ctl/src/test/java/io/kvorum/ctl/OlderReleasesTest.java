package io.kvorum.ctl;

import static org.assertj.core.api.Assertions.assertThat;

import io.kvorum.cli.Invocation;
import io.kvorum.cli.NoProcess;
import io.kvorum.cli.Output;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * What etcdctl had, lacked or printed otherwise before 3.7: under that name, this program is one of 3.7. {@code OlderReleasesIT} has
 * the rules that need a server.
 */
final class OlderReleasesTest {
    private record Result(int status, String out, String error) {}

    private static Result etcdctl(String line, Map<String, String> environment) {
        ByteArrayOutputStream printed = new ByteArrayOutputStream();
        ByteArrayOutputStream errors = new ByteArrayOutputStream();
        Output out = Output.standard(printed);
        int status = Program.run(new Invocation(
                Invocation.ETCDCTL,
                List.of(line.split(" ")),
                environment,
                Path.of(""),
                new ByteArrayInputStream(new byte[0]),
                out,
                Output.error(errors, out),
                new NoProcess()));
        return new Result(status, printed.toString(StandardCharsets.UTF_8), errors.toString(StandardCharsets.UTF_8));
    }

    private static Result etcdctl(String line) {
        return etcdctl(line, Map.of());
    }

    @ParameterizedTest
    @ValueSource(strings = {"auth status", "completion", "downgrade validate", "downgrade enable", "options"})
    void t400_commandsOfLaterReleasesAreThere(String command) {
        assertThat(etcdctl(command + " --help"))
                .returns(0, Result::status)
                .extracting(Result::out)
                .asString()
                .contains("etcdctl " + command);
    }

    /** Unlike etcdctl (T4), which prints the usage and exits with 0, so that a script takes the file as checked or restored. */
    @ParameterizedTest
    @ValueSource(strings = {"snapshot status backup.db", "snapshot restore backup.db"})
    void t328_snapshotFilesAreReadByAnotherProgram(String command) {
        assertThat(etcdctl(command))
                .returns(1, Result::status)
                .returns("", Result::out)
                .extracting(Result::error)
                .asString()
                .contains("Use 'etcdutl " + command.replace(" backup.db", "'"));
    }

    @Test
    void t401_whatWorkedOnADataDirectoryIsGone() {
        assertThat(etcdctl("migrate").error()).startsWith("Error: unknown command \"migrate\" for \"etcdctl\"\n");
        assertThat(etcdctl("defrag --data-dir=x").error()).startsWith("Error: unknown flag: --data-dir\n");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "del --range",
                "watch --progress-notify",
                "make-mirror --dest-user",
                "make-mirror --dest-password",
                "get --min-mod-rev",
                "get --max-mod-rev",
                "get --min-create-rev",
                "get --max-create-rev",
                "member list --consistency",
                "make-mirror --rev",
                "make-mirror --max-txn-ops",
                "get --stream"
            })
    void t403_t404_t405_flagsOfLaterReleasesAreThere(String flag) {
        int dash = flag.indexOf(" --");
        assertThat(etcdctl(flag.substring(0, dash) + " --help").out()).contains(flag.substring(dash + 1));
    }

    @Test
    void t404_t405_flagsOfAllCommandsAreThere() {
        assertThat(etcdctl("options").out()).contains("--max-request-bytes", "--max-recv-bytes", "--auth-jwt-token");
    }

    @Test
    void t413_theHelpOfACommandHidesTheFlagsOfAll() {
        assertThat(etcdctl("get --help").out()).contains("--prefix").doesNotContain("--endpoints");
    }

    /** Until 3.5 the value 3 was needed; scripts still set it. */
    @Test
    void t416_theVariableThatChoseTheApiDoesNoHarm() {
        assertThat(etcdctl("version", Map.of("ETCDCTL_API", "3")))
                .isEqualTo(new Result(0, "etcdctl version: 3.7.1\nAPI version: 3.7\n", ""));
    }
}
