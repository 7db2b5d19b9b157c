package io.kvorum.server.logging;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.kvorum.e2e.fixtures.PackagedServer;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.regex.Pattern;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A library that we ship would log at {@code --log-level} if it were missing from {@link LogLevels#LIBRARIES}. */
final class QuietLibrariesIT {
    private static final Pattern LOGGING = Pattern.compile(
            "org/slf4j/Logger|java/util/logging/Logger|System\\$Logger|InternalLogger|commons/logging|logging/log4j");

    @Test
    void theServersLibrariesAreListed() throws IOException {
        PackagedServer.require();
        assertThat(unlistedLoggingClasses(PackagedServer.HOME.resolve("lib"))).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"storage-rocksdb", "consensus-ratis", "consensus-journal", "extensions/archive-s3"})
    void anOptionalPluginsLibrariesAreListed(String module) throws IOException {
        Path folder = Path.of("..", module, "target/plugin");
        assumeTrue(Files.exists(folder), module + " is not packaged");
        assertThat(unlistedLoggingClasses(folder)).isEmpty();
    }

    private static List<String> unlistedLoggingClasses(Path folder) throws IOException {
        List<String> found = new ArrayList<>();
        try (DirectoryStream<Path> jars = Files.newDirectoryStream(folder, "*.jar")) {
            for (Path path : jars) {
                try (ZipFile jar = new ZipFile(path.toFile())) {
                    for (ZipEntry entry : Collections.list(jar.entries())) {
                        if (isUnlistedClass(entry.getName())
                                && LOGGING.matcher(new String(
                                                jar.getInputStream(entry).readAllBytes(), ISO_8859_1))
                                        .find()) {
                            found.add(entry.getName());
                        }
                    }
                }
            }
        }
        return found;
    }

    private static boolean isUnlistedClass(String file) {
        String name = file.replace('/', '.');
        return name.endsWith(".class")
                && !name.startsWith("io.kvorum.")
                && !name.startsWith("META-INF.")
                && LogLevels.LIBRARIES.stream().noneMatch(library -> name.startsWith(library + "."));
    }
}
