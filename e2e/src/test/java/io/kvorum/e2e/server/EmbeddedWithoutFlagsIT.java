package io.kvorum.e2e.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.kvorum.server.Kvorum;
import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A program that runs a durable member within itself and is started like any other: {@code java -cp}, and no flag. */
@Tag("deep")
final class EmbeddedWithoutFlagsIT {
    @TempDir
    private Path directory;

    @Test
    void aDurableMemberNeedsNoFlagAndItsDataAreReadByTheDefaultLogToo() throws Exception {
        Path data = directory.resolve("data");
        assertThat(runProgram(data)).contains("\"revision\":\"2\"");
        assertThat(identity(data)).contains("\nwal=file\n");
        try (Kvorum here = Kvorum.embedded().dataDirectory(data).port(0).start()) {
            assertThat(Program.put(here)).contains("\"revision\":\"3\"");
            assertThat(identity(data)).contains("\nwal=chronicle\n");
        }
        assertThat(runProgram(data)).contains("\"revision\":\"4\"");
        assertThat(identity(data)).contains("\nwal=file\n");
    }

    private static String identity(Path data) throws IOException {
        return Files.readString(data.resolve("member/kvorum.identity"));
    }

    /** Gives what it printed. It has no jar of Chronicle, so that each use of a class in there would end it. */
    private String runProgram(Path data) throws IOException, InterruptedException {
        String classPath = Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
                .filter(entry -> !entry.contains("openhft"))
                .collect(Collectors.joining(File.pathSeparator));
        Path log = directory.resolve("program.log");
        Process program = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-cp",
                        classPath,
                        Program.class.getName(),
                        data.toString())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        try {
            assertThat(program.waitFor(3, TimeUnit.MINUTES)).isTrue();
        } finally {
            program.destroyForcibly();
        }
        String printed = Files.readString(log);
        assertThat(program.exitValue()).as(printed).isZero();
        assertThat(printed).doesNotContain("sun.misc.Unsafe");
        return printed;
    }

    /** Argument: the data directory. */
    static final class Program {
        private Program() {}

        public static void main(String[] arguments) throws Exception {
            try (Kvorum server = Kvorum.embedded()
                    .dataDirectory(Path.of(arguments[0]))
                    .port(0)
                    .start()) {
                System.out.println(put(server));
            }
        }

        static String put(Kvorum server) throws IOException, InterruptedException {
            HttpRequest request = HttpRequest.newBuilder(URI.create(server.clientEndpoint() + "/v3/kv/put"))
                    .POST(BodyPublishers.ofString("{\"key\": \"Zm9v\", \"value\": \"YmFy\"}"))
                    .build();
            return HttpClient.newHttpClient()
                    .send(request, BodyHandlers.ofString())
                    .body();
        }
    }
}
