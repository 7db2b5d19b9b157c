package io.kvorum.server.logging;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.util.ContextInitializer;
import io.kvorum.server.config.setting.LogSettings;
import io.kvorum.spi.ComponentException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.logging.Level;
import java.util.logging.LogManager;
import java.util.logging.Logger;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.LoggerFactory;
import org.slf4j.bridge.SLF4JBridgeHandler;

final class LogSetupTest {
    @TempDir
    Path directory;

    @AfterEach
    void logAsTestsDo() throws Exception {
        SLF4JBridgeHandler.uninstall();
        LoggerContext context = (LoggerContext) LoggerFactory.getILoggerFactory();
        context.reset();
        Collections.list(LogManager.getLogManager().getLoggerNames())
                .forEach(name -> Logger.getLogger(name).setLevel(name.isEmpty() ? Level.INFO : null));
        new ContextInitializer(context).autoConfig();
    }

    private String logged(String level, Runnable logging) throws IOException {
        return logged(level, "", logging);
    }

    private String logged(String level, String overrides, Runnable logging) throws IOException {
        Path file = directory.resolve("kvorum.log");
        LogSetup.apply(level, LogSettings.overrides(overrides), true, file.toString());
        logging.run();
        return Files.readString(file);
    }

    @Test
    void whatLibrariesLogToThePlatformComesOutLikeEverythingElseAndOnlyFromWarningsOn() throws IOException {
        Logger grpc = Logger.getLogger("io.grpc.Example");
        String lines = logged("debug", () -> {
            grpc.info("a channel was made");
            grpc.log(Level.WARNING, "a stream broke");
        });
        // Threads that other tests left may have something to say, too.
        assertThat(lines.lines().filter(line -> line.matches(".*a (channel was made|stream broke).*")))
                .singleElement()
                .asString()
                .startsWith("{\"level\":\"warn\",")
                .contains("\"msg\":\"a stream broke\"");
    }

    /** Such a member is everyday life where names come and go with their machines. */
    @Test
    void aMemberWhoseNameIsUnknownDoesNotFillTheLog() throws IOException {
        Logger channel = Logger.getLogger("io.grpc.internal.ManagedChannelImpl");
        String lines = logged("info", () -> {
            channel.log(Level.WARNING, "Failed to resolve name");
            channel.log(Level.SEVERE, "Panic");
        });
        assertThat(lines).contains("Panic").doesNotContain("Failed to resolve name");
    }

    @Test
    void theLevelChoosesWhatKvorumLogs() throws IOException {
        String lines = logged("warn", () -> {
            LoggerFactory.getLogger("io.kvorum.Example").info("of little interest");
            LoggerFactory.getLogger("io.kvorum.Example").warn("of interest");
        });
        assertThat(lines).contains("of interest").doesNotContain("little");
    }

    @ParameterizedTest
    @CsvSource({"debug, debug info warn error", "info, info warn error", "warn, warn error", "error, error"})
    void theLevelAppliesToPluginsThroughEveryApi(String level, String shown) throws IOException {
        String lines = logged(level, () -> logEverything("com.example.A"));
        assertShown(lines, "com.example.A", shown);
    }

    @ParameterizedTest
    @CsvSource({"debug, warn error", "error, error"})
    void theJdkAndTheServersLibrariesLogNothingBelowWarnings(String level, String shown) throws IOException {
        List<String> names = List.of(
                "sun.net.www.protocol.http.Example", "jdk.event.Example", "io.netty.Example", "org.postgresql.A");
        String lines = logged(level, () -> names.forEach(LogSetupTest::logEverything));
        names.forEach(name -> assertShown(lines, name, shown));
    }

    @Test
    void anOverrideAppliesToItsLoggerAndThoseBelowIt() throws IOException {
        String overrides = "com.example=debug, com.example.noisy = ERROR,io.netty=info,io.kvorum.Example=error";
        Map<String, String> shown = Map.of(
                "com.example.A", "debug info warn error",
                "com.example.noisy.A", "error",
                "com.examples.A", "warn error",
                "io.netty.A", "info warn error",
                "io.kvorum.Example", "error");
        String lines = logged("warn", overrides, () -> shown.keySet().forEach(LogSetupTest::logEverything));
        shown.forEach((name, levels) -> assertShown(lines, name, levels));
    }

    @ParameterizedTest
    @ValueSource(strings = {"debug", "=debug", "a=", "a=loud", "a.*=debug", "a=debug;b=warn", "a=debug,,b=warn"})
    void aMalformedOverrideIsRefused(String overrides) {
        assertThatThrownBy(() -> LogSettings.LOG_LEVEL_OVERRIDES.parse(overrides))
                .hasMessageContaining("is not LOGGER=LEVEL");
    }

    /** Formatting the messages would cost time even if they were dropped afterwards. */
    @Test
    void theDebugLevelLeavesTheLibrariesPlatformLoggersDisabled() throws IOException {
        logged("debug", () -> {});
        assertThat(Logger.getLogger("io.grpc.Example").isLoggable(Level.FINE)).isFalse();
    }

    /** Such a logger may write to a handler of its own, such as a plug-in's file. */
    @Test
    void aPlatformLoggerStaysAsVerboseAsItWas() throws IOException {
        Logger configured = Logger.getLogger("io.grpc");
        configured.setLevel(Level.FINE);

        String lines = logged("error", () -> configured.fine("only for its own handler"));

        assertThat(Logger.getLogger("com.example.Audit").isLoggable(Level.INFO)).isTrue();
        assertThat(configured.isLoggable(Level.FINE)).isTrue();
        assertThat(lines).doesNotContain("its own handler");
    }

    /** An operator may have silenced a library in logging.properties. */
    @Test
    void aPlatformLoggerStaysAsQuietAsItWas() throws IOException {
        Logger configured = Logger.getLogger("io.grpc");
        configured.setLevel(Level.OFF);

        assertThat(logged("info", () -> configured.warning("silenced"))).doesNotContain("silenced");
    }

    /** A plug-in may make the root logger more verbose for a handler of its own. */
    @Test
    void aPlatformLoggerStillInheritsItsLevel() throws IOException {
        Logger library = Logger.getLogger("io.grpc");

        logged("info", () -> {});

        assertThat(library.getLevel()).isNull();
    }

    private static void logEverything(String name) {
        org.slf4j.Logger slf4j = LoggerFactory.getLogger(name);
        slf4j.debug("{} slf4j debug", name);
        slf4j.info("{} slf4j info", name);
        slf4j.warn("{} slf4j warn", name);
        slf4j.error("{} slf4j error", name);
        Logger jul = Logger.getLogger(name);
        jul.fine(name + " jul debug");
        jul.info(name + " jul info");
        jul.warning(name + " jul warn");
        jul.severe(name + " jul error");
        System.Logger system = System.getLogger(name);
        system.log(System.Logger.Level.DEBUG, name + " system debug");
        system.log(System.Logger.Level.INFO, name + " system info");
        system.log(System.Logger.Level.WARNING, name + " system warn");
        system.log(System.Logger.Level.ERROR, name + " system error");
    }

    private static void assertShown(String lines, String name, String levels) {
        for (String api : List.of("slf4j", "jul", "system")) {
            assertThat(Stream.of("debug", "info", "warn", "error")
                            .filter(level -> lines.contains("\"" + name + " " + api + " " + level)))
                    .as("%s through %s", name, api)
                    .containsExactly(levels.split(" "));
        }
    }

    @ParameterizedTest
    @CsvSource({
        "false, , rw-------",
        "true, , rw-------",
        "false, rw-r--r--, rw-------",
        "true, rw-r--r--, rw-------",
        "false, rw-r-----, rw-r-----"
    })
    @DisabledOnOs(OS.WINDOWS)
    void otherUsersCannotReadALogFile(boolean lazily, String before, String after) throws IOException {
        Path file = directory.resolve("kvorum.log");
        if (before != null) {
            Files.setPosixFilePermissions(Files.writeString(file, "old\n"), PosixFilePermissions.fromString(before));
        }

        LogSetup.apply("info", Map.of(), true, file.toString(), lazily);
        LoggerFactory.getLogger("io.kvorum.Example").warn("a key name");
        LogOutputs.drain();

        assertThat(Files.readString(file))
                .startsWith(before == null ? "{" : "old")
                .contains("a key name");
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
                .isEqualTo(after);
    }

    @Test
    void outputsThatCannotBeUsedAreRefusedWithTheirName() {
        assertThatThrownBy(() -> LogSetup.apply("info", Map.of(), true, "default,stderr"))
                .isInstanceOf(ComponentException.class)
                .hasMessage("multi logoutput for \"default\" is not supported yet");
        Path missing = directory.resolve("missing/kvorum.log");
        assertThatThrownBy(() -> LogSetup.apply("info", Map.of(), true, missing.toString()))
                .isInstanceOf(ComponentException.class)
                .hasMessageContaining("cannot log to " + missing + " (--log-outputs)");
    }
}
