package io.kvorum.e2e.packages;

import static org.assertj.core.api.Assertions.assertThat;

import io.kvorum.e2e.fixtures.ServerProcess;
import io.kvorum.testing.Await;
import io.kvorum.testing.ChildProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The first screen of the README, with the unpacked archive. {@code .ci/newcomer} starts from a clone instead. */
@OnRequest
final class FirstStepsIT {
    private static final Path CHECKOUT = Path.of("..").toAbsolutePath().normalize();

    private static final Duration LIMIT = Duration.ofSeconds(90);

    @TempDir
    Path directory;

    @Test
    void theArchiveServesWhereItIsUnpacked() throws IOException {
        // The README's commands look for the programs of a build
        Path target = Files.createDirectories(directory.resolve("un packed/distribution/target"));
        run(target, "tar", "--extract", "--file=" + Packages.file("kvorum-*[0-9T].tar.gz"));
        Path home;
        try (var folders = Files.list(target)) {
            home = folders.findFirst().orElseThrow();
        }
        assertThat(firstSteps(directory.resolve("un packed"), home.resolve("bin/kvorum")))
                .contains("OK", "foo\nbar", "\"value\":\"YmFy\"");
    }

    /** Starts a member, and gives what the commands of the first example print. */
    private String firstSteps(Path folder, Path launcher) throws IOException {
        String port = Integer.toString(ServerProcess.freePort());
        String address = "http://localhost:" + port;
        Map<String, String> variables = new HashMap<>(Map.of(
                "KVORUM_LISTEN_CLIENT_URLS", address,
                "KVORUM_ADVERTISE_CLIENT_URLS", address,
                "KVORUM_LISTEN_PEER_URLS", "http://localhost:" + ServerProcess.freePort()));
        try (ChildProcess server =
                ChildProcess.start(List.of(launcher.toString()), folder, directory.resolve("server.log"), variables)) {
            Await.until(
                    LIMIT,
                    server::log,
                    () -> server.log().contains("ready to serve client requests") || !server.isAlive());
            assertThat(server.isAlive()).as(server.log()).isTrue();
            return run(folder, "bash", "-c", "export ETCDCTL_ENDPOINTS=localhost:" + port + "\n" + commands(port));
        }
    }

    private static String commands(String port) throws IOException {
        Matcher example = Pattern.compile("```console\n(.*?)```", Pattern.DOTALL)
                .matcher(Files.readString(CHECKOUT.resolve("README.md")));
        assertThat(example.find()).isTrue();
        return example.group(1)
                .lines()
                .filter(line -> line.startsWith("$ "))
                .map(line -> line.substring(2).replace("localhost:2379", "localhost:" + port))
                .collect(Collectors.joining("\n"));
    }

    private String run(Path folder, String... command) {
        try (ChildProcess process =
                ChildProcess.start(List.of(command), folder, directory.resolve("run.log"), Map.of())) {
            assertThat(process.endsWithin(LIMIT)).as(process.log()).isTrue();
            assertThat(process.exitStatus()).as(process.log()).isZero();
            return process.log();
        }
    }
}
