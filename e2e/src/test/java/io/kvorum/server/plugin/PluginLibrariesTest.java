package io.kvorum.server.plugin;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.kvorum.spi.KvorumPlugin;
import io.kvorum.spi.SpiVersion;
import io.kvorum.testing.ChildProcess;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.ServiceLoader;
import java.util.concurrent.Callable;
import java.util.random.RandomGenerator;
import java.util.spi.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.sqlite.JDBC;

/** The mechanisms that libraries rely on work in a plug-in's class loader, and do not expose the server's libraries. */
@Tag("slow")
final class PluginLibrariesTest {
    @TempDir
    Path folder;

    /** The JDK looks for drivers and generators only once, so this needs a new JVM. */
    @Test
    void twoPluginsAndTheApplicationFindTheirJdbcDriversAndTheDefaultGenerator() throws Exception {
        Path driver = Path.of(
                JDBC.class.getProtectionDomain().getCodeSource().getLocation().toURI());
        for (String name : List.of("first", "second")) {
            Path jar = Jars.plugin(JdbcPlugin.class).write(folder.resolve(name).resolve("plugin.jar"));
            Files.copy(driver, jar.resolveSibling("sqlite.jar"));
            new Jars()
                    .text("META-INF/services/java.sql.Driver", "no.such.Driver")
                    .write(jar.resolveSibling("z-broken-driver.jar"));
        }
        List<String> command = List.of(
                System.getProperty("java.home") + "/bin/java",
                "-XX:TieredStopAtLevel=1",
                "-cp",
                System.getProperty("java.class.path"),
                Application.class.getName(),
                folder.toString());

        try (ChildProcess application = ChildProcess.start(command, folder, folder.resolve("log"), Map.of())) {
            assertThat(application.exitStatus()).as(application::log).isZero();
            assertThat(application.log())
                    .contains("driver of plugin first", "driver of plugin second", "driver of app");
        }
    }

    @Test
    void theServicesOfAllJdkModulesAreFound() throws IOException {
        assertThat(ServiceLoader.load(ToolProvider.class, loader(new Jars())))
                .extracting(ToolProvider::name)
                .contains("javac", "jar");
    }

    /** {@code protobuf-kotlin} has classes in both of these packages. */
    @Test
    void aLibraryMayAddClassesToASharedPackageButNotReplaceThem() throws Exception {
        Jars library = new Jars().type(ByteString.class);
        List<String> packages = List.of("com.google.protobuf", "com.google.protobuf.kotlin", "org.slf4j.ext");
        for (String name : packages) {
            Path source = Files.writeString(folder.resolve("Added.java"), "package " + name + "; class Added {}");
            ToolProvider javac = ToolProvider.findFirst("javac").orElseThrow();
            assertThat(javac.run(System.out, System.err, "-proc:none", "-cp", folder.toString(), source.toString()))
                    .isZero();
            library.bytes(name.replace('.', '/') + "/Added.class", Files.readAllBytes(folder.resolve("Added.class")));
        }
        ClassLoader loader = loader(library);

        for (String name : packages) {
            assertThat(loader.loadClass(name + ".Added").getClassLoader()).isSameAs(loader);
        }
        assertThat(loader.loadClass(ByteString.class.getName())).isSameAs(ByteString.class);
    }

    /** Bytecode generators and script compilers read the classes that they extend. */
    @Test
    void theClassFilesOfSharedPackagesAndOfTheJdkAreResources() throws IOException {
        ClassLoader loader = loader(new Jars());

        for (String name : List.of("io/kvorum/spi/KvorumPlugin.class", "java/sql/Driver.class")) {
            assertThat(loader.getResource(name)).as(name).isNotNull();
            assertThat(Collections.list(loader.getResources(name))).as(name).hasSize(1);
        }
    }

    @Test
    void theServersOtherClassesResourcesAndServicesAreHidden() throws IOException {
        ClassLoader loader = loader(new Jars());

        assertThatThrownBy(() -> loader.loadClass("io.grpc.Status")).isInstanceOf(ClassNotFoundException.class);
        assertThat(loader.getResource("io/grpc/Status.class")).isNull();
        assertThat(loader.resources("META-INF/MANIFEST.MF")).isEmpty();
        assertThat(ServiceLoader.load(KvorumPlugin.class, loader)).hasSize(1);
    }

    @Test
    void aMultiReleaseJarServesTheFilesForThisJava() throws IOException {
        ClassLoader loader = loader(new Jars()
                .text("META-INF/MANIFEST.MF", "Manifest-Version: 1.0\nMulti-Release: true\n")
                .text("release.txt", "8")
                .text("META-INF/versions/17/release.txt", "17"));

        try (InputStream release = loader.getResourceAsStream("release.txt")) {
            assertThat(release).asString(UTF_8).isEqualTo("17");
        }
    }

    @Test
    void classesAreLoadedInParallel() throws IOException {
        ClassLoader loader = loader(new Jars());

        assertThat(List.of(loader, loader.getParent())).allMatch(ClassLoader::isRegisteredAsParallelCapable);
    }

    private ClassLoader loader(Jars library) throws IOException {
        library.write(folder.resolve("plugin/library.jar"));
        Jars.plugin(JdbcPlugin.class).write(folder.resolve("plugin/plugin.jar"));
        return Jars.load(folder).get(0).getClass().getClassLoader();
    }

    /** Calls the plug-ins of a directory with their context class loaders, and then uses its own driver. */
    static final class Application {
        private Application() {}

        public static void main(String[] arguments) throws Exception {
            for (KvorumPlugin plugin : Jars.load(Path.of(arguments[0]))) {
                Thread.currentThread().setContextClassLoader(plugin.getClass().getClassLoader());
                System.out.println(((Callable<?>) plugin).call());
            }
            Thread.currentThread().setContextClassLoader(Application.class.getClassLoader());
            System.out.println(new JdbcPlugin().call());
        }
    }

    /** Uses JDBC without naming a driver's class. */
    public static final class JdbcPlugin implements KvorumPlugin, Callable<String> {
        @Override
        public String name() {
            return "jdbc";
        }

        @Override
        public int spiVersion() {
            return SpiVersion.CURRENT;
        }

        @Override
        public String call() throws Exception {
            Class<?> driver = DriverManager.getDriver("jdbc:sqlite::memory:").getClass();
            return "driver of " + driver.getClassLoader().getName() + ", generator " + RandomGenerator.getDefault();
        }
    }
}
