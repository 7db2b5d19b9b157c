package io.kvorum.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.kvorum.benchmarks.disk.PowerCutCheck;
import io.kvorum.server.process.PackagedServer;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** Runs a program of the module {@code benchmarks} in its own JVM, as the scripts there do. */
public final class BenchmarkTool {
    private static final int LIMIT_SECONDS = 300;

    private BenchmarkTool() {}

    /** Skips the test if this machine does not allow power cuts. */
    public static void assumePowerCuts() {
        Optional<String> obstacle = new PowerCutCheck().obstacle();
        assumeTrue(obstacle.isEmpty(), obstacle::get);
    }

    /**
     * Returns the output, and fails the test unless the exit status is 0.
     *
     * @param mainClass relative to {@code io.kvorum.benchmarks}
     */
    static String run(Path directory, String mainClass, String... arguments) throws IOException, InterruptedException {
        return run(0, directory, mainClass, arguments);
    }

    static String run(int expectedStatus, Path directory, String mainClass, String... arguments)
            throws IOException, InterruptedException {
        PackagedServer.require();
        Path log = directory.resolve("benchmark.log");
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-cp",
                "../benchmarks/target/classes" + File.pathSeparator + "../benchmarks/target/lib/*",
                "io.kvorum.benchmarks." + mainClass));
        command.addAll(List.of(arguments));
        ProcessBuilder builder =
                new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(log.toFile());
        builder.environment().putAll(PackagedServer.variables());
        // A test may crash a server's JVM.
        builder.environment()
                .merge(
                        "KVORUM_JAVA_OPTS",
                        " -XX:-CreateCoredumpOnCrash -XX:ErrorFile=target/benchmark-crash.log",
                        String::concat);
        Process process = builder.start();
        if (!process.waitFor(LIMIT_SECONDS, TimeUnit.SECONDS)) {
            process.descendants().forEach(ProcessHandle::destroyForcibly);
            process.destroyForcibly();
        }
        int status = process.waitFor();
        String output = Files.readString(log);
        assertThat(status).as(output).isEqualTo(expectedStatus);
        return output;
    }
}
