package io.kvorum.server.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import io.kvorum.testing.ChildProcess;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/**
 * The server of the last release, which {@code .ci/last-release} builds from Git history. A test that uses it is skipped unless
 * {@code -Dkvorum.lastRelease=DIRECTORY} is set. For clusters, see {@link io.kvorum.e2e.cluster.MixedReleaseCluster}.
 */
public final class LastRelease {
    private static final String PROPERTY = "kvorum.lastRelease";
    private static final Duration PREPARE_TIMEOUT = Duration.ofMinutes(5);

    private static boolean prepared;

    private LastRelease() {}

    /** Like {@link ServerProcess#in}, with the default plug-ins. The process is not started yet. */
    public static ServerProcess in(Path directory, String... flags) {
        ServerProcess server = ServerProcess.packagedIn(home(), directory, flags);
        PackagedServer.variables().forEach(server::variable);
        return server;
    }

    /** Starts a single member with the default plug-ins in {@code directory}, and blocks until it serves clients. */
    public static ServerProcess start(Path directory, String... flags) {
        ServerProcess server = in(directory, flags);
        try {
            assertRunsFrom(home(), server.start().pid());
            return server;
        } catch (RuntimeException | AssertionError failure) {
            server.close();
            throw failure;
        }
    }

    /** Returns the directory of the unpacked server. Skips the calling test if there is none. */
    public static synchronized Path home() {
        String directory = System.getProperty(PROPERTY, "");
        assumeFalse(
                directory.isEmpty(),
                "the last release is not built; pass -D" + PROPERTY + "=$(.ci/last-release FOLDER)");
        Path home = Path.of(directory);
        assertThat(home.resolve("bin/kvorum"))
                .as("the launcher in -D" + PROPERTY)
                .isExecutable();
        home = realPath(home);
        assertThat(home).as("-D" + PROPERTY + " must not name this build").isNotEqualTo(realPath(PackagedServer.HOME));
        if (!prepared && Boolean.getBoolean("kvorum.e2e.prepare")) {
            prepared = true;
            prepare(home);
        }
        return home;
    }

    /**
     * Fails unless the process is a server that was launched from {@code home}. All builds report the same version between tagged
     * releases, so this checks the directory that the launcher passes to the JVM and takes the class path from.
     */
    public static void assertRunsFrom(Path home, long pid) {
        String command = ProcessHandle.of(pid)
                .flatMap(process -> process.info().commandLine())
                .orElse("");
        assertThat(command).as("the command line of process %d", pid).contains("-Dkvorum.home=" + realPath(home) + " ");
    }

    /** Builds the startup cache, which stays in {@code home} for later runs. */
    private static void prepare(Path home) {
        try {
            Path log = Files.createTempFile("last-release-", ".log");
            List<String> command = List.of(home.resolve("bin/kvorum").toString(), "prepare");
            try (ChildProcess process = ChildProcess.start(command, home, log, PackagedServer.variables())) {
                assertThat(process.endsWithin(PREPARE_TIMEOUT)).as(process::log).isTrue();
                assertThat(process.exitStatus()).as(process::log).isZero();
            } finally {
                Files.delete(log);
            }
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    private static Path realPath(Path path) {
        try {
            return path.toRealPath();
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }
}
