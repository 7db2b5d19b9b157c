package io.kvorum.e2e.projects;

import static org.assertj.core.api.Assertions.assertThat;

import io.kvorum.e2e.fixtures.SeparateBuild;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Builds {@code src/it/custom-server} as somebody else would. */
@Tag("deep")
final class CustomServerIT {
    private static final Path PROJECT = Path.of("src/it/custom-server");

    @TempDir
    Path directory;

    @Test
    void aSeparateProjectBuildsAServerWithAStorageOfItsOwn() throws Exception {
        SeparateBuild build = new SeparateBuild(directory);
        Path project = directory.resolve("custom-server");
        build.copy(PROJECT, project);
        assertThat(build.run(project, "test")).contains("Tests run: 2, Failures: 0, Errors: 0, Skipped: 0");
        assertNothingOf("mapdb", build.repository());
        assertNothingOf("net/openhft", build.repository());
    }

    /** Its build fetched no such library, so none can be on its class path. */
    private static void assertNothingOf(String library, Path repository) throws IOException {
        try (Stream<Path> files = Files.walk(repository)) {
            assertThat(files.map(file -> repository.relativize(file).toString())
                            .filter(file -> file.endsWith(".jar") && !file.startsWith("io/kvorum/"))
                            .filter(file -> file.contains(library)))
                    .isEmpty();
        }
    }
}
