package io.kvorum.e2e.packages;

import static org.assertj.core.api.Assertions.assertThat;

import io.kvorum.e2e.Programs;
import io.kvorum.testing.ChildProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The container images, which profile {@code image} makes. */
@OnRequest
final class ImageIT {
    private static final Duration LIMIT = Duration.ofMinutes(3);

    /** Starts the server as the image does, asks for its health until it answers, and uses it. */
    private static final String SESSION =
            "\"$@\" & until kvorumctl endpoint health; do :; done; kvorumctl put from inside";

    @TempDir
    Path directory;

    @ParameterizedTest
    @ValueSource(strings = {"amd64", "arm64"})
    void anImageRunsTheArchiveWithoutRights(String architecture) throws IOException {
        Tree image = unpack(Packages.file("kvorum-image-*-" + architecture + ".tar"));
        assertThat(image.text("architecture")).isEqualTo(architecture);
        assertThat(image.text("config", "User")).isEqualTo("10001:10001");
        assertThat(image.texts("config", "Entrypoint")).containsExactly("/opt/kvorum/bin/kvorum");
        assertThat(image.at("config", "Volumes").root()).isEqualTo(Map.of("/var/lib/kvorum", Map.of()));
        Path files = directory.resolve("files");
        assertThat(files.resolve("opt/kvorum/bin/kvorum")).isExecutable();
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(files.resolve("var/lib/kvorum"))))
                .isEqualTo("rwxrwxrwx");
        assertThat(files.resolve("opt/kvorum/lib")).isDirectoryContaining("glob:**/kvorum-engine-*.jar");
        assertThat(files.resolve("opt/kvorum/conf/jvm.options")).isNotEmptyFile();
        assertThat(files.resolve("app")).doesNotExist();
    }

    /** The user is one that OpenShift could assign. */
    @Test
    void itServesOnAFileSystemThatCannotBeWritten() throws IOException {
        assertServesReadOnly("1000680000", "0");
    }

    @Tag("deep")
    @Test
    void itAlsoServesThereAsItsOwnUser() throws IOException {
        assertServesReadOnly("10001", "10001");
    }

    private void assertServesReadOnly(String user, String group) throws IOException {
        Path bubblewrap = Programs.require("bwrap");
        Tree image = unpack(Packages.file("kvorum-image-*-amd64.tar"));
        List<String> command = new ArrayList<>(List.of(bubblewrap.toString(), "--ro-bind", "files", "/"));
        command.addAll(List.of("--proc", "/proc", "--dev", "/dev", "--bind", "volume", "/var/lib/kvorum"));
        command.addAll(List.of("--unshare-all", "--die-with-parent", "--cap-drop", "ALL", "--clearenv"));
        command.addAll(List.of("--uid", user, "--gid", group, "--chdir", image.text("config", "WorkingDir")));
        for (String variable : image.texts("config", "Env")) {
            int end = variable.indexOf('=');
            command.addAll(List.of("--setenv", variable.substring(0, end), variable.substring(end + 1)));
        }
        command.addAll(List.of("sh", "-c", SESSION, "sh"));
        command.addAll(image.texts("config", "Entrypoint"));
        command.addAll(image.texts("config", "Cmd"));
        Files.createDirectory(directory.resolve("volume"));
        try (ChildProcess container =
                ChildProcess.start(command, directory, directory.resolve("container.log"), Map.of())) {
            assertThat(container.endsWithin(LIMIT)).as(container.log()).isTrue();
            assertThat(container.log()).contains("is healthy", "\nOK\n");
        }
        assertThat(directory.resolve("volume/data/member")).isDirectory();
        assertThat(image.texts("config", "Healthcheck", "Test"))
                .as("what asked for its health above")
                .containsExactly("CMD", "/opt/kvorum/bin/kvorumctl", "endpoint", "health");
    }

    /** Its configuration; its files are in {@code files} then. */
    private Tree unpack(Path image) throws IOException {
        run("tar", "--extract", "--file=" + image);
        Tree manifest = Tree.read(directory.resolve("manifest.json")).at(0);
        Files.createDirectory(directory.resolve("files"));
        for (String layer : manifest.texts("Layers")) {
            run(
                    "tar",
                    "--extract",
                    "--gzip",
                    "--no-same-owner",
                    "--same-permissions",
                    "--file=" + layer,
                    "--directory=files");
        }
        return Tree.read(directory.resolve(manifest.text("Config")));
    }

    private void run(String... command) {
        try (ChildProcess process =
                ChildProcess.start(List.of(command), directory, directory.resolve("tar.log"), Map.of())) {
            assertThat(process.exitStatus()).as(process.log()).isZero();
        }
    }
}
