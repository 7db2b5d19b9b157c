package io.kvorum.server.plugin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kvorum.examples.freeze.FreezePlugin;
import io.kvorum.server.plugin.library.AbsentLibrary;
import io.kvorum.server.plugin.library.NeedsItAtOnce;
import io.kvorum.spi.KvorumPlugin;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Plug-in directories as file systems, Kubernetes and operators leave them. */
final class PluginFolderTest {
    @TempDir
    Path folder;

    @ParameterizedTest
    @ValueSource(strings = {"guard.jar", "guard/guard.jar"})
    void aMountedConfigMapHasEachPluginOnce(String item) throws IOException {
        Path version = Path.of("..2027_01_03_08_00_00.123456789");
        guard().write(folder.resolve(version).resolve(item));
        Files.createSymbolicLink(folder.resolve("..data"), version);
        Path top = Path.of(item).getName(0);
        Files.createSymbolicLink(folder.resolve(top), Path.of("..data").resolve(top));

        assertOnlyTheGuardLoads();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "lost+found/guard.jar",
                "._guard.jar",
                "guard/._guard.jar",
                "__MACOSX/guard.jar",
                "@eaDir/guard.jar",
                "$RECYCLE.BIN/$R1.jar",
                ".snapshot/guard.jar",
                "guard/guard.jar~"
            })
    void whatOtherProgramsLeaveIsIgnored(String leftover) throws IOException {
        guard().write(folder.resolve("guard/guard.jar"));
        Files.createDirectories(folder.resolve(leftover).getParent());
        Files.writeString(folder.resolve(leftover), "not a jar");

        assertOnlyTheGuardLoads();
    }

    @Test
    void theDirectoryItselfMayBeHidden() throws IOException {
        guard().write(folder.resolve(".plugins/guard.jar"));

        assertThat(Jars.load(folder.resolve(".plugins"))).hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"cut.jar", "guard/cut.jar"})
    void aTruncatedJarIsNamedWithTheCause(String name) throws IOException {
        byte[] whole = Files.readAllBytes(guard().write(folder.resolve("guard/guard.jar")));
        Files.write(folder.resolve(name), Arrays.copyOf(whole, whole.length / 2));

        assertThatThrownBy(() -> Jars.load(folder))
                .hasMessageContainingAll(folder.resolve(name).toString(), "truncated", "END header")
                .hasMessageNotContaining("declares no plug-in");
    }

    @Test
    void twoVersionsOfAPluginInOneSubfolderAreRefused() throws IOException {
        guard().text("version", "1.9").write(folder.resolve("guard/guard-1.9.jar"));
        guard().text("version", "2.0").write(folder.resolve("guard/guard-2.0.jar"));

        assertThatThrownBy(() -> Jars.load(folder)).hasMessageContainingAll("guard-1.9.jar", "guard-2.0.jar");
    }

    @Test
    void aSubfolderMayHaveLinksCopiesSourcesAndOverlappingLibraries() throws IOException {
        Path jar = guard().write(folder.resolve("guard/guard-2.0.jar"));
        Files.createSymbolicLink(jar.resolveSibling("guard.jar"), jar);
        Files.createSymbolicLink(jar.resolveSibling("dangling.jar"), Path.of("missing"));
        Files.copy(jar, jar.resolveSibling("copy.jar"));
        new Jars()
                .text("META-INF/services/" + KvorumPlugin.class.getName(), FreezePlugin.class.getName())
                .write(jar.resolveSibling("guard-2.0-sources.jar"));
        for (String library : new String[] {"library-1.jar", "library-2.jar", "bundle.jar"}) {
            new Jars().type(AbsentLibrary.class).text("name", library).write(jar.resolveSibling(library));
        }

        assertOnlyTheGuardLoads();
    }

    @Test
    void jarsWithOneNameInTwoSubfoldersAreNamedWithTheirFolders() throws IOException {
        guard().write(folder.resolve("guard/guard.jar"));
        guard().write(folder.resolve("guard.old/guard.jar"));

        assertThatThrownBy(() -> PluginRegistry.of(Jars.load(folder)))
                .hasMessageContainingAll("guard/guard.jar", "guard.old/guard.jar");
    }

    @Test
    void theAdviceForAMissingLibraryFitsTheLayout() throws IOException {
        Path jar = Jars.plugin(NeedsItAtOnce.class).write(folder.resolve("needy.jar"));
        assertThatThrownBy(() -> Jars.load(folder)).hasMessageContaining("as a directory");

        Path subfolder = Files.createDirectory(folder.resolve("needy"));
        Files.move(jar, subfolder.resolve("needy.jar"));
        assertThatThrownBy(() -> Jars.load(folder))
                .hasMessageEndingWith("Add the jar that contains it to " + subfolder);
    }

    private static Jars guard() throws IOException {
        return Jars.plugin(FreezePlugin.class);
    }

    private void assertOnlyTheGuardLoads() {
        assertThat(Jars.load(folder)).extracting(KvorumPlugin::name).containsExactly("freeze");
    }
}
