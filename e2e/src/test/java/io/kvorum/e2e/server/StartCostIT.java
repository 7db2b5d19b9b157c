package io.kvorum.e2e.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.kvorum.e2e.fixtures.GrpcClient;
import io.kvorum.e2e.fixtures.Http;
import io.kvorum.e2e.fixtures.PackagedServer;
import io.kvorum.e2e.fixtures.ServerProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a start takes, as far as it is the same on every machine. Who needs more raises a bound here, and says why. */
final class StartCostIT {
    /** On two cores; several pools grow with their number. */
    private static final int THREADS_MAX = 40;

    /** Most of it is the log's: a small segment, and a large one that is made ready meanwhile. */
    private static final long FILE_BYTES_MAX = 100 << 20;

    @TempDir
    Path directory;

    @Test
    void aMemberThatHasAnsweredOnePutHasFewThreadsAndSmallFiles() throws Exception {
        try (ServerProcess server = ServerProcess.in(directory)
                        .variable(
                                "KVORUM_JAVA_OPTS",
                                PackagedServer.javaOptions("-Xmx256m") + " -XX:ActiveProcessorCount=2")
                        .start();
                GrpcClient client = new GrpcClient(server.endpoint())) {
            client.put("key", "value");
            assertThat(Http.metric(server.endpoint(), "jvm_threads_current")).isLessThan(THREADS_MAX);
            assertThat(bytesIn(directory.resolve("default.etcd"))).isLessThan(FILE_BYTES_MAX);
        }
    }

    private static long bytesIn(Path directory) throws IOException {
        try (Stream<Path> files = Files.walk(directory)) {
            return files.filter(Files::isRegularFile)
                    .mapToLong(file -> file.toFile().length())
                    .sum();
        }
    }
}
