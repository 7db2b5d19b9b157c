package io.kvorum.e2e.server;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.kvorum.e2e.fixtures.PackagedServer;
import io.kvorum.e2e.fixtures.PluginJar;
import io.kvorum.examples.freeze.FreezePlugin;
import io.kvorum.spi.KvorumPlugin;
import io.kvorum.testing.ChildProcess;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The launchers of a release that was unpacked over an older one. The older classes cannot be loaded, so any use of them fails. */
final class LeftoverJarsIT {
    @TempDir
    Path home;

    private Path lib;

    @BeforeEach
    void unpack() throws IOException {
        PackagedServer.require();
        PackagedServer.copyLauncherTo(home);
        for (String tool : List.of("bin/kvorumctl", "bin/kvorumutl")) {
            Files.copy(PackagedServer.HOME.resolve(tool), home.resolve(tool), StandardCopyOption.COPY_ATTRIBUTES);
        }
        lib = Files.createDirectory(home.resolve("lib"));
        try (DirectoryStream<Path> files =
                Files.newDirectoryStream(PackagedServer.HOME.resolve("lib"), "*.{jar,txt}")) {
            for (Path file : files) {
                Files.copy(file, lib.resolve(file.getFileName()));
            }
        }
        // The tools cannot create their cache directories, and so start no process in the background.
        Files.createFile(lib.resolve("prepared-ctl"));
        Files.createFile(lib.resolve("prepared-utl"));
    }

    @Test
    void theListNamesEveryJarOfTheBuild() throws IOException {
        assertThat(Files.readString(lib.resolve("jars.txt"))
                        .strip()
                        .replace("lib/", "")
                        .split(":", -1))
                .containsExactlyInAnyOrder(lib.toFile().list((folder, name) -> name.endsWith(".jar")));
    }

    @Test
    void theServerNamesLeftoversAndUsesItsOwnAndAddedJars() throws IOException {
        writeJar("lib/kvorum-distribution-0.0.1.jar", "io/kvorum/server/Main.class");
        writeJar("lib/slf4j-api-1.7.jar", "org/slf4j/LoggerFactory.class");
        writeJar("lib/a-dropped-library-1.jar", "org/slf4j/Logger.class");
        writeJar("lib/kvorum-memory-0.0.1.jar", "META-INF/services/" + KvorumPlugin.class.getName());
        writeJar("lib/kvorum-formats-0.1.0-SNAPSHOT.jar", "META-INF/services/" + KvorumPlugin.class.getName());
        PluginJar.write(lib.resolve("kvorum-freeze-1.0.jar"), FreezePlugin.class);
        PluginJar.write(lib.resolve("annotations-13.0.jar"), FreezePlugin.class);

        assertThat(run("kvorum", "--interceptors=freeze", "--print-config"))
                .contains("interceptors: freeze")
                .containsPattern("ignoring \\S*kvorum-distribution-0.0.1.jar")
                .containsPattern("ignoring \\S*slf4j-api-1.7.jar")
                .containsPattern("ignoring \\S*kvorum-formats-0.1.0-SNAPSHOT.jar.*earlier release")
                .doesNotContain("kvorum-freeze-1.0.jar", "annotations-13.0.jar", "tcnative");
    }

    @Test
    void aPatchStillOverridesTheBuildsFiles() throws IOException {
        writeJar("lib/0-patch.jar", "META-INF/kvorum/commit.txt");

        assertThat(run("kvorum", "--version")).contains("commit lib_0_patch_jar");
    }

    @Test
    void theToolsUseTheirOwnJars() throws IOException {
        writeJar("lib/kvorum-ctl-0.0.1.jar", "io/kvorum/ctl/Main.class");
        writeJar("lib/kvorum-utl-0.0.1.jar", "io/kvorum/utl/Main.class");

        assertThat(run("kvorumctl", "version")).contains("version");
        assertThat(run("kvorumutl", "version")).contains("version");
    }

    @Test
    void aJarMayBeReplacedWithAnotherVersion() throws IOException {
        Files.move(
                lib.resolve("kvorum-spi-" + PackagedServer.VERSION + ".jar"), lib.resolve("kvorum-spi-9-patched.jar"));

        assertThat(run("kvorum", "--print-config")).doesNotContain("ignoring");
        assertThat(run("kvorumutl", "version")).contains("version");
    }

    @Test
    void twoVersionsOfALibraryAndADanglingLinkInAPluginsSubfolderAreNamed() throws IOException {
        Path subfolder = Files.createDirectories(home.resolve("plugins/freeze"));
        PluginJar.write(subfolder.resolve("freeze.jar"), FreezePlugin.class);
        writeJar("plugins/freeze/gson-2.8.jar", "Gson.class");
        writeJar("plugins/freeze/gson.jar", "Gson.class");
        writeJar("plugins/freeze/bcprov.jar", "Provider.class");
        writeJar("plugins/freeze/org.bouncycastle.bcprov.jar", "Provider.class");
        Files.createSymbolicLink(subfolder.resolve("dangling.jar"), Path.of("missing"));

        assertThat(run("kvorum", "--interceptors=freeze", "--print-config"))
                .containsPattern("ignoring \\S*gson.jar.*gson-2.8.jar")
                .containsPattern("ignoring \\S*org.bouncycastle.bcprov.jar.* bcprov.jar")
                .containsPattern("ignoring \\S*dangling.jar");
    }

    /** The entry is neither a valid class nor the name of one that exists. */
    private void writeJar(String name, String entry) throws IOException {
        try (JarOutputStream jar = new JarOutputStream(Files.newOutputStream(home.resolve(name)))) {
            jar.putNextEntry(new JarEntry(entry));
            jar.write(name.replaceAll("\\W", "_").getBytes(UTF_8));
        }
    }

    private String run(String launcher, String... arguments) {
        List<String> command = new ArrayList<>(List.of(arguments));
        command.add(0, home.resolve("bin").resolve(launcher).toString());
        Map<String, String> variables = new HashMap<>(PackagedServer.variables());
        variables.put("XDG_CACHE_HOME", lib.resolve("prepared-ctl").toString());
        try (ChildProcess process = ChildProcess.start(command, home, home.resolve(launcher + ".log"), variables)) {
            assertThat(process.exitStatus()).as(process::log).isZero();
            return process.log();
        }
    }
}
