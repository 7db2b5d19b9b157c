package io.kvorum.e2e.docs;

import static org.assertj.core.api.Assertions.assertThat;

import io.kvorum.e2e.fixtures.PackagedServer;
import io.kvorum.e2e.fixtures.PluginJar;
import io.kvorum.e2e.fixtures.ServerProcess;
import io.kvorum.examples.wholefile.WholeFilePlugin;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A jar in the folder {@code plugins} of the packaged server is found, and its part is chosen by name. */
final class DroppedPluginIT {
    private static final String WHOLE_FILE = "(WholeFile(Plugin|Storage)|RowMaps|RowFile).*\\.class";
    private static final Path PACKAGED = PackagedServer.HOME;

    @TempDir
    Path directory;

    private Path home;

    /** The packaged server, unpacked for this test alone. */
    @BeforeEach
    void unpack() throws IOException {
        PackagedServer.require();
        home = Files.createTempDirectory(Path.of("target").toAbsolutePath(), "unpacked-");
        Files.createDirectories(home.resolve("plugins"));
        PackagedServer.copyLauncherTo(home);
        Files.createSymbolicLink(home.resolve("lib"), PACKAGED.resolve("lib"));
    }

    /** Not below the temporary directory, which would warn of the link. */
    @AfterEach
    void removeUnpacked() throws IOException {
        if (home != null) {
            try (Stream<Path> files = Files.walk(home)) {
                for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                    Files.delete(file);
                }
            }
        }
    }

    @Test
    void aJarInThePluginsFolderIsFoundAndChosenByName() throws Exception {
        PluginJar.write(home.resolve("plugins/whole-file.jar"), WholeFilePlugin.class, WHOLE_FILE);
        try (ServerProcess server = ServerProcess.packagedIn(home, directory, "--storage=whole-file")) {
            server.start();
            post(server, "put", "{\"key\": \"Zm9v\", \"value\": \"YmFy\"}");
            server.kill();
            server.start();
            assertThat(post(server, "range", "{\"key\": \"Zm9v\"}")).contains("\"value\":\"YmFy\"");
            assertThat(server.stop()).isEqualTo(143);
        }
        assertThat(Files.readString(directory.resolve("default.etcd/member/kvorum.identity")))
                .contains("whole-file");
    }

    @Test
    void withoutTheJarTheNameIsRefusedAndTheKnownOnesAreListed() {
        try (ServerProcess server = ServerProcess.packagedIn(home, directory)) {
            assertThat(server.run(List.of("--storage=whole-file")).exitStatus()).isNotZero();
            assertThat(server.log())
                    .contains("there is no storage backend named \"whole-file\"")
                    .contains("mapdb, memory");
        }
    }

    private static String post(ServerProcess server, String call, String body) throws Exception {
        HttpRequest request = HttpRequest.newBuilder(URI.create(server.endpoint() + "/v3/kv/" + call))
                .POST(BodyPublishers.ofString(body))
                .build();
        return HttpClient.newHttpClient().send(request, BodyHandlers.ofString()).body();
    }
}
