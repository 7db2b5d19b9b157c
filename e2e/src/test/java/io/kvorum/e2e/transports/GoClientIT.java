package io.kvorum.e2e.transports;

import static org.assertj.core.api.Assertions.assertThat;

import io.kvorum.e2e.fixtures.Programs;
import io.kvorum.e2e.fixtures.ServerProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.api.io.TempDir;

/** What Go programs do by etcd's own client. The programs are in {@code src/test/go}. */
@TestInstance(Lifecycle.PER_CLASS)
public class GoClientIT {
    private static final Path SOURCES = Path.of("src", "test", "go").toAbsolutePath();
    private static final int DOWNLOAD_LIMIT_SECONDS = 120;
    private static final int BUILD_LIMIT_SECONDS = 600;
    private static final int RUN_LIMIT_SECONDS = 120;

    private Path directory;
    private Path program;
    private ServerProcess server;

    @BeforeAll
    void build(@TempDir Path temporary) throws Exception {
        directory = temporary;
        String go = Programs.require("go").toString();
        Assumptions.assumeTrue(
                run(SOURCES, DOWNLOAD_LIMIT_SECONDS, go, "mod", "download").exitValue() == 0,
                "etcd's client for Go cannot be downloaded here");
        program = directory.resolve("clients");
        succeed(SOURCES, BUILD_LIMIT_SECONDS, go, "test", "-buildvcs=false", "-c", "-o", program.toString(), ".");
        server = ServerProcess.in(directory).start();
    }

    @AfterAll
    void stop() {
        if (server != null) {
            server.close();
        }
    }

    private Process run(Path at, int limitSeconds, String... command) throws IOException, InterruptedException {
        ProcessBuilder builder = new ProcessBuilder(List.of(command))
                .directory(at.toFile())
                .redirectErrorStream(true)
                .redirectOutput(output().toFile());
        if (server != null) {
            builder.environment().put("ENDPOINTS", server.endpoint());
        }
        Process process = builder.start();
        if (!process.waitFor(limitSeconds, TimeUnit.SECONDS)) {
            process.destroyForcibly().waitFor();
        }
        return process;
    }

    private Path output() {
        return directory.resolve("output");
    }

    private void succeed(Path at, int limitSeconds, String... command) throws Exception {
        Process process = run(at, limitSeconds, command);
        assertThat(process.exitValue()).as(() -> read(output())).isZero();
    }

    private static String read(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException unreadable) {
            return unreadable.toString();
        }
    }

    private void pass(String test) throws Exception {
        succeed(directory, RUN_LIMIT_SECONDS, program.toString(), "-test.v", "-test.run", "^" + test + "$");
        assertThat(read(output())).contains("--- PASS: " + test);
    }

    @Test
    void s110_s111_s112_s113_s114_s115_s116_s117_keys() throws Exception {
        pass("TestKeys");
    }

    @Test
    void r40_r42_aStreamedReadIsTheWholeOne() throws Exception {
        pass("TestStreamedRead");
    }

    @Test
    void s120_s121_s122_s123_watches() throws Exception {
        pass("TestWatch");
    }

    @Test
    void s130_s131_s132_s134_leases() throws Exception {
        pass("TestLease");
    }

    @Test
    void s140_s141_s142_s143_s144_locks() throws Exception {
        pass("TestMutex");
    }

    @Test
    void s145_elections() throws Exception {
        pass("TestElection");
    }

    @Test
    void s146_oneOfManyCreatesAKey() throws Exception {
        pass("TestOneOfManyCreates");
    }

    @Test
    void transactionalMemoryLosesNoIncrement() throws Exception {
        pass("TestTransactionalMemory");
    }
}
