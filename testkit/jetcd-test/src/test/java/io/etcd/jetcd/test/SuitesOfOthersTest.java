package io.etcd.jetcd.test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import java.io.File;
import java.io.IOException;
import java.io.StringWriter;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.tools.JavaCompiler;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.platform.testkit.engine.EngineTestKit;
import org.junit.platform.testkit.engine.Events;

/**
 * Suites as public projects have them are compiled against jetcd's own jars, and run with the classes of this module: the same names,
 * and the same signatures.
 */
@Tag("slow")
final class SuitesOfOthersTest {
    private static final Path SUITES = Path.of("src/test/suites/demo");
    private static final Path ORIGINALS = Path.of("target/originals");

    @TempDir
    Path classes;

    @Test
    void runUnchanged() throws Exception {
        List<Path> sources = list(SUITES);
        compile(sources);
        ClassLoader own = SuitesOfOthersTest.class.getClassLoader();
        try (URLClassLoader suites =
                new URLClassLoader(new URL[] {classes.toUri().toURL()}, own)) {
            for (Path source : sources) {
                Class<?> suite = suites.loadClass(
                        "demo." + source.getFileName().toString().replace(".java", ""));
                Events tests = EngineTestKit.engine("junit-jupiter")
                        .selectors(selectClass(suite))
                        .execute()
                        .testEvents();
                assertThat(tests.failed().map(event -> event.getPayload())).isEmpty();
                assertThat(tests.succeeded().count()).isPositive();
            }
        }
    }

    /** The originals come first on the class path, so that the compiler sees nothing of this module. */
    private void compile(List<Path> sources) throws IOException {
        JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
        String classPath = Stream.concat(
                        list(ORIGINALS).stream().map(Path::toString), Stream.of(System.getProperty("java.class.path")))
                .collect(Collectors.joining(File.pathSeparator));
        StringWriter messages = new StringWriter();
        boolean compiled = compiler.getTask(
                        messages,
                        null,
                        null,
                        List.of("-d", classes.toString(), "-cp", classPath, "-proc:none", "-nowarn"),
                        null,
                        compiler.getStandardFileManager(null, null, null).getJavaFileObjectsFromPaths(sources))
                .call();
        assertThat(compiled).as(messages.toString()).isTrue();
    }

    private static List<Path> list(Path directory) throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.sorted().toList();
        }
    }
}
