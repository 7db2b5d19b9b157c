package io.kvorum.server.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;

/**
 * The server of the last release, which {@code .ci/last-release} builds from Git history. A test that uses it is skipped unless
 * {@code -Dkvorum.lastRelease=DIRECTORY} is set. For clusters, see {@link io.kvorum.e2e.cluster.MixedReleaseCluster}.
 */
public final class LastRelease {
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

    /**
     * Returns the directory of the unpacked server. Skips the calling test if there is none. It has no startup cache, which would cost
     * more than it saves in a dozen starts.
     */
    public static Path home() {
        return homeIn("kvorum.lastRelease");
    }

    /** The same for the release 8c42c893, whose members do not report their services. */
    public static Path olderHome() {
        return homeIn("kvorum.olderRelease");
    }

    private static Path homeIn(String property) {
        String directory = System.getProperty(property, "");
        assumeFalse(
                directory.isEmpty(),
                "the release is not built; pass -D" + property + "=$(.ci/last-release FOLDER [COMMIT])");
        Path home = Path.of(directory);
        assertThat(home.resolve("bin/kvorum"))
                .as("the launcher in -D" + property)
                .isExecutable();
        home = realPath(home);
        assertThat(home).as("-D" + property + " must not name this build").isNotEqualTo(realPath(PackagedServer.HOME));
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

    private static Path realPath(Path path) {
        try {
            return path.toRealPath();
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }
}
