package io.kvorum.server.plugin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kvorum.examples.freeze.FreezePlugin;
import io.kvorum.server.Kvorum;
import io.kvorum.server.plugin.library.AbsentLibrary;
import io.kvorum.server.plugin.library.NeedsItAtOnce;
import io.kvorum.spi.KvorumPlugin;
import io.kvorum.spi.SpiVersion;
import io.kvorum.spi.config.Config;
import io.kvorum.spi.config.ConfigKey;
import io.kvorum.spi.interceptor.Call;
import io.kvorum.spi.interceptor.Interceptor;
import io.kvorum.spi.interceptor.InterceptorContext;
import io.kvorum.spi.interceptor.InterceptorFactory;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Plug-in directories as file systems, Kubernetes and operators leave them. */
final class PluginFolderTest {
    private static final String SIGNED_CLASS = "org.bouncycastle.pkcs.PKCSException";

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

    @ParameterizedTest
    @ValueSource(strings = {"META-INF/LICENSE", "META-INF/INDEX.LIST"})
    void aFatJarWithTheSignatureOfALibraryIsNamedWithTheRemedy(String otherFile) throws Exception {
        // With an index, Java 17 skips the jar instead of throwing.
        Path jar = withForeignSignature(guard().text(otherFile, "JarIndex-Version: 1.0\n"))
                .write(folder.resolve("fat.jar"));

        assertThatThrownBy(() -> Jars.load(folder))
                .hasMessageContainingAll(jar.toString(), "remove the signature files")
                .hasMessageNotContaining("declares no plug-in");
    }

    @Test
    void aLibraryWithAnInvalidSignatureIsNamedOnlyWhenItIsUsed() throws Exception {
        guard().write(folder.resolve("guard/guard.jar"));
        Path library =
                withForeignSignature(new Jars().type(AbsentLibrary.class)).write(folder.resolve("guard/library.jar"));
        Part part = PluginRegistry.of(Jars.load(folder)).parts().get(0);
        SecurityException own = new SecurityException("wrong password");

        assertThatThrownBy(() -> part.run(() -> {
                    throw own;
                }))
                .isSameAs(own);
        assertThatThrownBy(() -> part.call(
                        () -> Class.forName(part.factory().getClass().getModule(), AbsentLibrary.class.getName())))
                .hasMessageContainingAll(library.toString(), "remove the signature files");
    }

    @Test
    void aSignedLibraryInItsOwnJarLoads() throws Exception {
        guard().write(folder.resolve("guard/guard.jar"));
        Files.copy(signedJar(), folder.resolve("guard/signed.jar"));

        ClassLoader loader = Jars.load(folder).get(0).getClass().getClassLoader();

        assertThat(loader.loadClass(SIGNED_CLASS).getSigners()).isNotEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"constructor", "name", "spiVersion", "factories", "configKeys", "parser"})
    void anExceptionOfAPluginThatIsLoadingNamesItsJar(String place) throws IOException {
        Jars.plugin(FailingPlugin.class).text(place, "").write(folder.resolve("failing/failing-1.0.jar"));

        assertThatThrownBy(() -> Kvorum.embedded()
                        .inMemory()
                        .port(0)
                        .setting("plugin-dir", folder.toString())
                        .setting("interceptors", "failing")
                        .setting("interceptor-failing-rules", "x")
                        .start()
                        .close())
                .hasMessageContainingAll("failing-1.0.jar", "failure in " + place);
    }

    @Test
    void theServersOwnRefusalIsQuotedWithoutItsExceptionClass() throws IOException {
        Jars.plugin(FailingPlugin.class).text("newer", "").write(folder.resolve("failing-1.0.jar"));

        assertThatThrownBy(() -> PluginRegistry.of(Jars.load(folder)))
                .hasMessageContainingAll("failing-1.0.jar", "was built for SPI version")
                .hasMessageNotContaining("ComponentException");
    }

    /** In a container, the application's files are visible only through the context class loader. */
    @Test
    void aParserOnTheClassPathKeepsTheApplicationsContextClassLoaderAndItsOwnException() throws IOException {
        RuntimeException own = new IllegalStateException("no rules");
        List<ClassLoader> seen = new ArrayList<>();
        Kvorum.Builder member = Kvorum.embedded()
                .inMemory()
                .port(0)
                .plugin(new FailingPlugin() {
                    @Override
                    public List<ConfigKey<?>> configKeys() {
                        return List.of(ConfigKey.of("rules", "text", "", "Rules", text -> {
                            seen.add(Thread.currentThread().getContextClassLoader());
                            throw own;
                        }));
                    }
                })
                .setting("interceptors", "failing")
                .setting("interceptor-failing-rules", "x");
        ClassLoader before = Thread.currentThread().getContextClassLoader();
        try (URLClassLoader application = new URLClassLoader(new URL[0], before)) {
            Thread.currentThread().setContextClassLoader(application);

            assertThatThrownBy(() -> member.start().close()).isSameAs(own);
            assertThat(seen).containsOnly(application);
        } finally {
            Thread.currentThread().setContextClassLoader(before);
        }
    }

    /** Throws where a file in its jar says. */
    public static class FailingPlugin implements KvorumPlugin, InterceptorFactory {
        public FailingPlugin() {
            failIn("constructor", "");
        }

        private static <T> T failIn(String place, T result) {
            if (FailingPlugin.class.getResource("/" + place) != null) {
                throw new IllegalStateException("failure in " + place);
            }
            return result;
        }

        @Override
        public String name() {
            return failIn("name", "failing");
        }

        @Override
        public int spiVersion() {
            return failIn(
                    "spiVersion", SpiVersion.CURRENT + (FailingPlugin.class.getResource("/newer") == null ? 0 : 1));
        }

        @Override
        public List<InterceptorFactory> interceptorFactories() {
            return failIn("factories", List.of(this));
        }

        @Override
        public List<ConfigKey<?>> configKeys() {
            return failIn(
                    "configKeys", List.of(ConfigKey.of("rules", "text", "", "Rules", text -> failIn("parser", text))));
        }

        @Override
        public Interceptor create(Config config, InterceptorContext context) {
            return Call::proceed;
        }
    }

    /** As Maven Shade leaves it without a filter. */
    private static Jars withForeignSignature(Jars jar) throws Exception {
        try (JarFile signed = new JarFile(signedJar().toFile(), false)) {
            for (JarEntry entry : Collections.list(signed.entries())) {
                if (entry.getName().matches("META-INF/\\w+\\.(SF|DSA|RSA)")) {
                    jar.bytes(entry.getName(), signed.getInputStream(entry).readAllBytes());
                }
            }
        }
        return jar.text(JarFile.MANIFEST_NAME, "Manifest-Version: 1.0\n");
    }

    private static Path signedJar() throws Exception {
        return Path.of(Class.forName(SIGNED_CLASS)
                .getProtectionDomain()
                .getCodeSource()
                .getLocation()
                .toURI());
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
