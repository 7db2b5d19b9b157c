package io.kvorum.e2e.projects;

import static io.kvorum.e2e.fixtures.ProjectFiles.replace;
import static org.assertj.core.api.Assertions.assertThat;

import io.kvorum.e2e.fixtures.PackagedServer;
import io.kvorum.e2e.fixtures.Page;
import io.kvorum.e2e.fixtures.Programs;
import io.kvorum.e2e.fixtures.SeparateBuild;
import io.kvorum.e2e.fixtures.ServerProcess;
import io.kvorum.e2e.fixtures.Shell;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Builds a release from the working tree, and uses only its files, as a new user would. */
@EnabledOnOs(OS.LINUX)
@Tag("deep")
final class ReleaseIT {
    private static final String VERSION = "9.8.7";
    private static final int BUILD_SECONDS = 1_800;

    /** The interfaces, the server with all its dependencies, and the module that needs Javadoc's legacy mode. */
    private static final List<String> DOCUMENTED = List.of("spi", "distribution", "consensus-ratis");

    @TempDir
    static Path directory;

    private static Path release;
    private static SeparateBuild build;

    @BeforeAll
    @Timeout(BUILD_SECONDS + 60)
    static void release() throws IOException {
        Programs.require("git");
        // The script builds the last commit, which the tree under test may not have.
        shell().variable("TREE", Page.ROOT.toAbsolutePath().toString())
                .timeoutSeconds(BUILD_SECONDS)
                .succeed("""
                    git init --quiet clone
                    git --git-dir=clone/.git --work-tree="$TREE" add --all
                    git -C clone -c user.name=test -c user.email=test@example.com -c commit.gpgSign=false commit --quiet --message=tree
                    git -C clone reset --quiet --hard
                    clone/.ci/release\s""" + VERSION);
        release = directory.resolve("clone/target/release/" + VERSION);
        build = new SeparateBuild(directory, release.resolve("maven"));
    }

    @Test
    void theServerRuns() {
        shell().succeed("(cd '" + release + "' && sha256sum --check --quiet SHA256SUMS)");
        shell().succeed("tar xf '" + release.resolve("kvorum-" + VERSION + ".tar.gz") + "'");

        try (ServerProcess server = ServerProcess.asShippedIn(directory.resolve("kvorum-" + VERSION), directory)) {
            server.start();
            shell().succeed("kvorum-" + VERSION + "/bin/kvorumctl --command-timeout=60s --endpoints="
                    + server.endpoint() + " put key value");
        }
    }

    @Test
    void theWorkloadToolRuns() {
        shell().succeed("tar xf '" + release.resolve("kvorum-workload-" + VERSION + ".tar.gz") + "'");
        shell().succeed("kvorum-workload-" + VERSION + "/bin/kvorum-workload --help | grep replay");
    }

    @Test
    void theJavadocJarsHavePages() throws IOException {
        for (String module : DOCUMENTED) {
            String jar = "maven/io/kvorum/kvorum-%1$s/%2$s/kvorum-%1$s-%2$s-javadoc.jar".formatted(module, VERSION);
            try (ZipFile pages = new ZipFile(release.resolve(jar).toFile())) {
                assertThat(pages.getEntry("index.html")).as(jar).isNotNull();
            }
        }
    }

    /** Scanners recognise the format by the suffix {@code .cdx.json}. */
    @Test
    void theBillOfMaterialsHasBothNames() {
        for (String suffix : List.of("-sbom.json", "-sbom.cdx.json")) {
            assertThat(release.resolve("kvorum-" + VERSION + suffix))
                    .content()
                    .contains("CycloneDX", "pkg:maven/org.mapdb/mapdb@");
        }
    }

    @Test
    void aProgramEmbedsIt() throws Exception {
        Path project = directory.resolve("program");
        build.copy(Path.of("src/it/embedding-program"), project);
        String dependency = Page.of("docs/embedding.md").blocks("xml").get(0).code();
        replace(project.resolve("pom.xml"), "<!-- dependency -->", dependency.replace(PackagedServer.VERSION, VERSION));
        replace(project.resolve("src/main/java/demo/Program.java"), "io.kvorum.server.", "io.kvorum.isolated.");

        build.run(
                project,
                "compile",
                "org.apache.maven.plugins:maven-dependency-plugin:build-classpath",
                "-Dmdep.outputFile=libraries");

        shell().succeed(
                        "\"$JAVA_HOME/bin/java\" -cp \"program/target/classes:$(cat program/libraries)\" demo.Program > put.txt");
        assertThat(directory.resolve("put.txt")).content().contains("\"revision\":\"2\"");
    }

    @Test
    void aGeneratedPluginPassesItsTests() throws Exception {
        String plugin =
                "org.apache.maven.plugins:maven-archetype-plugin:" + System.getProperty("archetype-plugin.version");
        String generate =
                Page.of("docs/plugins/interceptor.md").blocks("sh").get(0).code();
        build.run(
                directory,
                generate.replace("mvn -B archetype", plugin)
                        .replace(PackagedServer.VERSION, VERSION)
                        .split("[\\s\\\\]+"));

        // The archetype leaves one statement to its user.
        replace(
                directory.resolve("mine/src/main/java/com/example/mine/MineInterceptor.java"),
                "// TODO INT-1",
                "call.refuse(io.kvorum.api.error.ErrorCode.PERMISSION_DENIED.exception()); //");

        assertThat(build.run(directory.resolve("mine"), "test")).containsPattern("Tests run: [1-9]\\d*, Failures: 0");
    }

    private static Shell shell() {
        return new Shell(directory).variable("JAVA_HOME", System.getProperty("java.home"));
    }
}
