package io.kvorum.promises;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.DataInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javassist.bytecode.ClassFile;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The examples and their tests use only the types that users may depend on, which proves that those suffice. */
final class ExamplesArchitectureTest {
    /** The examples' own types, and the experimental packages that the consensus guide offers to authors. */
    private static final String ALSO_ALLOWED = "io\\.kvorum\\.(examples|replication|simulation\\.fuzz)\\..*";

    @ParameterizedTest
    @ValueSource(strings = {"classes", "test-classes"})
    void theExamplesUseOnlyPromisedTypes(String folder) throws IOException {
        Set<String> promised = Stream.of(Surface.allTypes(), Surface.messages())
                .flatMap(List::stream)
                .map(Class::getName)
                .collect(Collectors.toSet());

        assertThat(typesUsedIn(Path.of("../examples/target", folder)))
                .filteredOn(type -> type.startsWith("io.kvorum.") && !type.matches(ALSO_ALLOWED))
                .isNotEmpty()
                .filteredOn(type -> !promised.contains(type))
                .as("types that the examples use, but that docs/spi-policy.md does not promise")
                .isEmpty();
    }

    private static Set<String> typesUsedIn(Path classes) throws IOException {
        Set<String> used = new TreeSet<>();
        try (Stream<Path> files = Files.walk(classes)) {
            for (Path file :
                    files.filter(each -> each.toString().endsWith(".class")).toList()) {
                try (DataInputStream bytes = new DataInputStream(Files.newInputStream(file))) {
                    new ClassFile(bytes)
                            .getConstPool()
                            .getClassNames()
                            .forEach(name -> used.add(name.replace('/', '.')));
                }
            }
        }
        return used;
    }
}
