package io.kvorum.benchmarks.workload;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.kvorum.benchmarks.recording.Completeness;
import io.kvorum.benchmarks.replay.ScriptedRecording;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Errors before a server runs. */
@Timeout(120)
final class WorkloadCommandTest {
    @TempDir
    private Path directory;

    private Path recording;
    private String missing;

    @BeforeEach
    void record() throws IOException {
        recording = ScriptedRecording.write(directory.resolve("recording"), "start", Completeness.COMPLETE);
        missing = directory.resolve("missing").toString();
    }

    private String error(String command, String... options) {
        StringWriter printed = new StringWriter();
        PrintWriter writer = new PrintWriter(printed);
        String[] arguments = Stream.concat(Stream.of(command, recording.toString()), Stream.of(options))
                .toArray(String[]::new);
        assertThat(WorkloadCommand.commandLine().setOut(writer).setErr(writer).execute(arguments))
                .isEqualTo(WorkloadCommand.FAILED);
        return printed.toString();
    }

    /** The programs do not exist, so accepted settings lead to "cannot start". */
    private String errorWith(String command, String settings) {
        return error(command, "--kvorum=" + missing, "--etcd=" + missing, "--directory=" + directory, "x=" + settings);
    }

    @Test
    void settingsThatPlaceTheServerAreRefused() throws IOException {
        Files.createDirectory(directory.resolve("member"));
        for (String command : List.of("check", "replay")) {
            assertThat(errorWith(command, "--data-dir=" + directory)).contains("remove --data-dir from", "--directory");
            assertThat(errorWith(command, "--storage=rocksdb -wal-dir " + directory))
                    .contains("remove -wal-dir from");
            assertThat(errorWith(command, "--initial-cluster=a=http://127.0.0.1:1"))
                    .contains("remove --initial-cluster from");
        }
    }

    @Test
    void limitsAndTheToolsOwnPlacesAreAccepted() {
        String settings = "--quota-backend-bytes=1000000 --initial-cluster-token=t --wal-dir={dir}-wal"
                + " --listen-client-urls=https://127.0.0.1:{port}";
        assertThat(errorWith("replay", settings)).contains("cannot start");
        assertThat(errorWith("replay", "--wal-dir=" + directory.resolve("new"))).contains("cannot start");
    }

    @Test
    void aServerThatCannotStartIsReportedWithThePathAndTheCause() {
        assertThat(error("check", "--kvorum=" + missing, "--directory=" + directory))
                .startsWith("kvorum-workload: cannot start kvorum m0")
                .contains(missing, "is executable");
        assertThat(error("check", "--kvorum=" + missing, "--directory=" + recording))
                .contains(recording.toString(), "FileAlreadyExistsException", "--directory");
    }

    @Test
    void usersShareNoDirectoryByDefault() {
        var check = requireNonNull(
                        WorkloadCommand.commandLine().getSubcommands().get("check"))
                .getCommandSpec();
        assertThat(check.findOption("--directory").<Path>getValue())
                .isEqualTo(Path.of(System.getProperty("java.io.tmpdir")));
    }

    @Test
    void settingsForARunningServerAreRefusedAtOnce() {
        assertThat(error("check", "--endpoints=unix://" + missing, "x=--storage=rocksdb"))
                .contains("either --endpoints or")
                .doesNotContain("needs --kvorum");
    }

    @Test
    void aJvmThatCannotStartIsAnErrorAndNoVerdict() throws Exception {
        Path output = directory.resolve("output");
        ProcessBuilder launcher = new ProcessBuilder("sh", "src/main/launcher/kvorum-workload", "--help")
                .redirectErrorStream(true)
                .redirectOutput(output.toFile());
        launcher.environment().put("JAVA_HOME", System.getProperty("java.home"));
        launcher.environment().put("JDK_JAVA_OPTIONS", "-Xmx8gb");
        assertThat(launcher.start().waitFor()).isEqualTo(WorkloadCommand.FAILED);
        assertThat(Files.readString(output)).contains("Invalid maximum heap size", "kvorum-workload: ");
    }
}
