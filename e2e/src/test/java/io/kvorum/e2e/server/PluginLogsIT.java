package io.kvorum.e2e.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.kvorum.e2e.fixtures.PluginJar;
import io.kvorum.e2e.fixtures.ServerProcess;
import io.kvorum.spi.KvorumPlugin;
import io.kvorum.spi.SpiVersion;
import io.kvorum.tck.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import org.assertj.core.api.Assertions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.LoggerFactory;

/** Plug-ins are loaded before the settings are validated. */
final class PluginLogsIT {
    @TempDir
    private Path directory;

    @BeforeEach
    void installPlugin() {
        PluginJar.write(directory.resolve("talkative.jar"), Talkative.class);
    }

    @Test
    void theSettingsApplyToWhatAPluginLogsWhileItLoads() throws IOException {
        Path file = directory.resolve("kvorum.log");
        Path settings = Files.writeString(directory.resolve("kvorum.yml"), """
            log-level: error
            log-level-overrides: com.example.shown=info,io.kvorum=info
            log-outputs: %s
            """.formatted(file));

        try (ServerProcess server = ServerProcess.in(directory)
                .run(List.of(
                        "--plugin-dir=" + directory,
                        "--config-file=" + settings,
                        "--listen-peer-urls=http://127.0.0.1:0",
                        "--listen-client-urls=http://127.0.0.1:0",
                        "--advertise-client-urls=http://127.0.0.1:0"))) {
            // The server logs its own first line after those of the plug-ins.
            Await.until(() -> contentOf(file).contains("starting"), 60, "the server logs to the file");
            assertThat(server.log()).doesNotContain("a notice");
        }

        assertThat(contentOf(file)).containsOnlyOnce("a notice to show").doesNotContain("a notice to hide");
    }

    private static String contentOf(Path file) {
        return Files.exists(file) ? Assertions.contentOf(file.toFile()) : "";
    }

    @Test
    void helpShowsOnlyItsWarnings() {
        try (ServerProcess help = ServerProcess.in(directory).run(List.of("--plugin-dir=" + directory, "--help"))) {
            assertThat(help.exitStatus()).isZero();
            assertThat(help.log()).containsOnlyOnce("a warning of a plug-in").doesNotContain("a notice");
        }
    }

    @Test
    void aStartThatIsRefusedShowsThePluginsNotices() {
        try (ServerProcess refused =
                ServerProcess.in(directory).run(List.of("--plugin-dir=" + directory, "--storage=none"))) {
            assertThat(refused.exitStatus()).isNotZero();
            assertThat(refused.log()).containsOnlyOnce("a notice to show");
        }
    }

    @Test
    void aRefusalGoesToStandardErrorAndCreatesNoLogFile() {
        Path file = directory.resolve("kvorum.log");
        List<String> flags = List.of("--log-outputs=" + file, "--storage=none");
        try (ServerProcess refused = ServerProcess.in(directory).run(flags)) {
            assertThat(refused.exitStatus()).isNotZero();
            assertThat(refused.log()).contains("failed to verify flags");
        }
        assertThat(file).doesNotExist();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "FILE",
                "stderr,FILE",
                "FILE,stdout",
                "FILE,FILE.2",
                "FILE,/dev/stderr",
                "/dev/full,FILE",
                "stderr,LINK"
            })
    void aLogFileThatCannotBeOpenedNeitherLosesNorRepeatsALine(String outputs) throws IOException {
        Path missing = directory.resolve("no/such.log");
        Path link = Files.createSymbolicLink(directory.resolve("link.log"), missing);
        String paths = outputs.replace("FILE", missing.toString()).replace("LINK", link.toString());
        List<String> flags = List.of("--plugin-dir=" + directory, "--log-outputs=" + paths);
        try (ServerProcess refused = ServerProcess.in(directory).run(flags)) {
            assertThat(refused.exitStatus()).isEqualTo(1);
            assertThat(refused.log()).containsOnlyOnce("a notice to show").containsOnlyOnce("cannot log to");
        }
    }

    @Test
    void theLevelsApplyOnStandardErrorToo() {
        List<String> flags = List.of(
                "--plugin-dir=" + directory,
                "--log-level=error",
                "--log-level-overrides=com.example.shown=info",
                "--print-config");
        try (ServerProcess print = ServerProcess.in(directory).run(flags)) {
            assertThat(print.exitStatus()).isZero();
            assertThat(print.log()).containsOnlyOnce("a notice to show").doesNotContain("a notice to hide");
        }
    }

    @Test
    void aPluginThatHangsWhileItLoadsHasLoggedItsReason() {
        PluginJar.write(directory.resolve("hanging.jar"), Hanging.class);
        try (ServerProcess server = ServerProcess.in(directory).run(List.of("--plugin-dir=" + directory))) {
            Await.until(() -> server.log().contains("waiting for the licence server"), 60, "the reason is logged");
        }
    }

    @Test
    void thatReasonAlsoReachesALogFile() {
        PluginJar.write(directory.resolve("hanging.jar"), Hanging.class);
        Path file = directory.resolve("kvorum.log");
        try (ServerProcess server =
                ServerProcess.in(directory).run(List.of("--plugin-dir=" + directory, "--log-outputs=" + file))) {
            Await.until(() -> contentOf(file).contains("waiting for the licence server"), 60, "the reason is logged");
            assertThat(server.log()).doesNotContain("licence");
        }
    }

    public static final class Hanging implements KvorumPlugin {
        public Hanging() throws InterruptedException {
            LoggerFactory.getLogger(Hanging.class).info("waiting for the licence server");
            new CountDownLatch(1).await();
        }

        @Override
        public String name() {
            return "hanging";
        }

        @Override
        public int spiVersion() {
            return SpiVersion.CURRENT;
        }
    }

    public static final class Talkative implements KvorumPlugin {
        public Talkative() {
            LoggerFactory.getLogger("com.example.shown").info("a notice to show");
            LoggerFactory.getLogger("com.example.hidden").info("a notice to hide");
            LoggerFactory.getLogger("com.example.hidden").warn("a warning of a plug-in");
        }

        @Override
        public String name() {
            return "talkative";
        }

        @Override
        public int spiVersion() {
            return SpiVersion.CURRENT;
        }
    }
}
