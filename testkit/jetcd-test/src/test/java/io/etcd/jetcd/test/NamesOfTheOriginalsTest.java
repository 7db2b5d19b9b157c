package io.etcd.jetcd.test;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.TreeSet;
import java.util.spi.ToolProvider;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What tests can name in jetcd's jars is here, too. The disassembler compares: it needs no jar that the signatures mention. */
final class NamesOfTheOriginalsTest {
    private static final Path ORIGINALS = Path.of("target/originals");

    @ParameterizedTest
    @ValueSource(
            strings = {
                "io.etcd.jetcd.launcher.Etcd",
                "io.etcd.jetcd.launcher.Etcd$Builder",
                "io.etcd.jetcd.launcher.EtcdCluster",
                "io.etcd.jetcd.launcher.EtcdContainer",
                "io.etcd.jetcd.test.EtcdClusterExtension",
                "io.etcd.jetcd.test.EtcdClusterExtension$Builder",
                "io.etcd.jetcd.test.EtcdClusterNameResolver",
                "io.etcd.jetcd.test.EtcdClusterResolverProvider"
            })
    void areHere(String type) throws IOException {
        Set<String> missing = members(type, originals());
        assertThat(missing).isNotEmpty();
        missing.removeAll(members(type, "target/classes"));
        assertThat(missing).isEmpty();
    }

    private static String originals() throws IOException {
        try (Stream<Path> jars = Files.list(ORIGINALS)) {
            return jars.map(Path::toString).collect(Collectors.joining(File.pathSeparator));
        }
    }

    /** Public members without modifiers, which compiled tests do not see. */
    private static Set<String> members(String type, String classPath) {
        StringWriter text = new StringWriter();
        int status = ToolProvider.findFirst("javap")
                .orElseThrow()
                .run(new PrintWriter(text), new PrintWriter(text), "-public", "-cp", classPath, type);
        assertThat(status).as(text.toString()).isZero();
        return text.toString()
                .lines()
                .filter(line -> line.startsWith("  "))
                .map(line -> line.strip()
                        .replaceAll("\\b(?:public|static|final|abstract|default|synchronized) ", "")
                        .replaceAll(" throws .*|;$", ""))
                .collect(Collectors.toCollection(TreeSet::new));
    }
}
