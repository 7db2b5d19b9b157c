package io.kvorum.storage.rocksdb;

import static org.assertj.core.api.Assertions.assertThat;

import io.kvorum.tck.ThreadedRuntime;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The extracted native library does not outlive its process, even if no shutdown hook runs. */
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "a loaded library cannot be deleted")
final class NativeLibraryTest {
    private static final int HALTED = 42;

    @TempDir
    private Path home;

    /** Uses a storage, then exits as a server does: with {@link Runtime#halt}. */
    static final class HaltingProcess {
        private HaltingProcess() {}

        public static void main(String[] arguments) {
            Path directory = Path.of(arguments[0]);
            SampleStorage.name(SampleStorage.open(new ThreadedRuntime(directory), directory), "used");
            Runtime.getRuntime().halt(HALTED);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void nothingStaysInTheTemporaryDirectory(boolean chosenByVariable) throws IOException, InterruptedException {
        Path temporary = Files.createDirectory(home.resolve("tmp"));
        Path output = home.resolve("output");
        ProcessBuilder builder = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-Djava.io.tmpdir=" + (chosenByVariable ? home.resolve("missing") : temporary),
                        "-cp",
                        System.getProperty("java.class.path"),
                        HaltingProcess.class.getName(),
                        Files.createDirectory(home.resolve("data")).toString())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile());
        builder.environment().put("ROCKSDB_SHAREDLIB_DIR", chosenByVariable ? temporary.toString() : "");
        Process process = builder.start();
        try {
            assertThat(process.waitFor(2, TimeUnit.MINUTES)).isTrue();
        } finally {
            process.destroyForcibly();
        }
        assertThat(process.exitValue()).as(Files.readString(output)).isEqualTo(HALTED);
        assertThat(temporary).isEmptyDirectory();
    }
}
