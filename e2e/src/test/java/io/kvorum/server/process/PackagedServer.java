package io.kvorum.server.process;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** The unpacked archive that this build has made, prepared for fast starts before the first server of a long test run. */
public final class PackagedServer {

    /** The version of this build, from the root POM. */
    public static final String VERSION = version();

    /** What the build of module {@code distribution} has packed. */
    public static final Path HOME = Path.of("..", "distribution", "target", "kvorum-" + VERSION)
            .toAbsolutePath()
            .normalize();

    private static final long LIMIT_SECONDS = 300;

    private static boolean prepared;

    private PackagedServer() {}

    /**
     * The Java of these tests. Their servers live for seconds: to warm them up and to compile them well costs more than it brings.
     * Each is as in a container of 512 MiB: half of that is for the heap.
     */
    public static Map<String, String> variables() {
        return Map.of(
                "JAVA_HOME",
                System.getProperty("java.home"),
                "KVORUM_JAVA_OPTS",
                javaOptions("-Xmx256m"),
                "KVORUM_WARM_UP",
                "0s");
    }

    /** Returns the JVM options of {@link #variables} with another option for the memory. */
    public static String javaOptions(String memory) {
        return memory + " -XX:TieredStopAtLevel=1 " + MachineKind.chosen().options();
    }

    private static String version() {
        try {
            return Files.readString(Path.of("../pom.xml")).split("</?version>", 3)[1];
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    /** Fails the test if the server has not been packaged. */
    public static void require() {
        if (!Files.isDirectory(HOME.resolve("lib"))) {
            throw new AssertionError(HOME + " is missing; build it with: mvn -DskipTests -pl distribution -am package");
        }
    }

    /** Copies {@code bin/kvorum} and its JVM options to another installation, whose {@code lib} the caller provides. */
    public static void copyLauncherTo(Path home) throws IOException {
        for (String file : List.of("bin/kvorum", "conf/jvm.options")) {
            Files.createDirectories(home.resolve(file).getParent());
            Files.copy(HOME.resolve(file), home.resolve(file), StandardCopyOption.COPY_ATTRIBUTES);
        }
    }

    /** The launcher; empty before packaging. */
    public static synchronized Optional<Path> launcher() {
        Path launcher = HOME.resolve("bin/kvorum");
        if (!Files.isDirectory(HOME.resolve("lib"))) {
            return Optional.empty();
        }
        if (!prepared && Boolean.getBoolean("kvorum.e2e.prepare")) {
            prepared = true;
            prepare(launcher);
        }
        return Optional.of(launcher);
    }

    /** If that does not work, starts take longer; a test of its own asks whether it does. */
    private static void prepare(Path launcher) {
        // Only one of the test JVMs builds the cache; the others wait for it.
        try (FileChannel lock = FileChannel.open(
                HOME.resolveSibling("prepare.lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
            lock.lock();
            ProcessBuilder builder = new ProcessBuilder(List.of(launcher.toString(), "prepare"))
                    .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                    .redirectError(ProcessBuilder.Redirect.DISCARD);
            builder.environment().putAll(variables());
            Process process = builder.start();
            if (!process.waitFor(LIMIT_SECONDS, TimeUnit.SECONDS)) {
                process.descendants().forEach(ProcessHandle::destroyForcibly);
                process.destroyForcibly();
            }
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(interrupted);
        }
    }
}
