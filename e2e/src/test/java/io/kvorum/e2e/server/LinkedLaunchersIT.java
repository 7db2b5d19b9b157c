package io.kvorum.e2e.server;

import io.kvorum.e2e.fixtures.PackagedServer;
import io.kvorum.e2e.fixtures.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Debian's {@code /bin} is a link to {@code usr/bin}, where the package has relative links to the launchers. */
final class LinkedLaunchersIT {
    @ParameterizedTest
    @ValueSource(strings = {"kvorum", "kvorumctl", "kvorumutl"})
    void aLauncherFindsItsJarsThroughALinkedDirectory(String name, @TempDir Path directory) throws IOException {
        PackagedServer.require();
        Path programs = Files.createDirectories(directory.resolve("usr/bin"));
        Files.createSymbolicLink(directory.resolve("usr/kvorum"), PackagedServer.HOME);
        Files.createSymbolicLink(programs.resolve(name), Path.of("../kvorum/bin", name));
        Files.createSymbolicLink(directory.resolve("bin"), Path.of("usr/bin"));

        new Shell(directory)
                .variable("JAVA_HOME", System.getProperty("java.home"))
                .succeed("\"$PWD\"/bin/" + name + " --help");
    }
}
