package io.kvorum.e2e.docs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.contentOf;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class ExperimentalTypesTest {
    @ParameterizedTest
    @ValueSource(strings = {"spi", "core/replication", "simulation", "testkit/tck"})
    void eachSaysWhatWouldMakeItStable(String module) throws IOException {
        try (Stream<Path> files = Files.walk(Path.of("..", module, "src/main/java"))) {
            assertThat(files.filter(Files::isRegularFile)
                            .filter(file -> contentOf(file.toFile()).contains("\n@Experimental")))
                    .isNotEmpty()
                    .allMatch(file -> contentOf(file.toFile()).contains("Experimental until "));
        }
    }
}
