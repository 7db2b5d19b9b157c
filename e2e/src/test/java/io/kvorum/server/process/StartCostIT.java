package io.kvorum.server.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.kvorum.e2e.GrpcClient;
import io.kvorum.e2e.Http;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a start takes, as far as it is the same on every machine. Who needs more raises a bound here, and says why. */
final class StartCostIT {
    private static final int CLASSES_MAX = 7_200;

    /** A JVM with a cache has all classes of the training from the first moment on. */
    private static final int CACHED_CLASSES_MAX = 8_800;

    private static final int THREADS_MAX = 40;

    /** Most of it is the log's: a small segment, and a large one that is made ready meanwhile. */
    private static final long FILE_BYTES_MAX = 100 << 20;

    private static final int JAVA_WITH_CACHE = 25;

    @TempDir
    Path directory;

    @Test
    void aMemberThatHasAnsweredOnePutHasLoadedAndStartedNoMoreThanItNeeds() throws Exception {
        try (ServerProcess server = ServerProcess.in(directory).start();
                GrpcClient client = new GrpcClient(server.endpoint())) {
            client.put("key", "value");
            assertThat(Http.metric(server.endpoint(), "jvm_classes_currently_loaded"))
                    .isLessThan(Runtime.version().feature() < JAVA_WITH_CACHE ? CLASSES_MAX : CACHED_CLASSES_MAX);
            assertThat(Http.metric(server.endpoint(), "jvm_threads_current")).isLessThan(THREADS_MAX);
            assertThat(bytesIn(directory.resolve("default.etcd"))).isLessThan(FILE_BYTES_MAX);
        }
    }

    /**
     * The implicit methods of a record make the JVM generate classes at their first call. For the few
     * records that a start compares, that was a twentieth of its CPU time.
     */
    @Test
    void neitherAFirstStartNorALaterOneCallsAnImplicitMethodOfARecord() {
        try (ServerProcess server = ServerProcess.in(directory, "--warm-up=0s")
                .variable("JAVA_TOOL_OPTIONS", "-Djava.lang.invoke.MethodHandle.TRACE_METHOD_LINKAGE=true")) {
            for (int start = 0; start < 2; start++) {
                String log = server.start().log();
                assertThat(log).contains("linkCallSite ");
                assertThat(log.lines().filter(line -> line.contains("java.lang.runtime.ObjectMethods")))
                        .isEmpty();
                server.kill();
            }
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
