package io.kvorum.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaMethod;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import io.kvorum.spi.KvorumPlugin;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Whoever stands between a part and its callers passes every call on. The compiler sees to that for abstract methods; a
 * default method that is forgotten silently takes the place of what the part behind does better.
 */
@Tag("slow")
final class DecoratorsTest {
    @Test
    void aDecoratorInheritsNoDefaultMethodOfThePortItDecorates() {
        JavaClasses classes = new ClassFileImporter().importPaths(compiled());
        Set<String> forgotten = new TreeSet<>();
        int decorators = 0;
        for (JavaClass type : classes) {
            for (JavaClass port : type.getAllRawInterfaces()) {
                if (port.getPackageName().startsWith("io.kvorum.spi") && holds(type, port)) {
                    decorators++;
                    port.getMethods().stream()
                            .filter(DecoratorsTest::isDefault)
                            .filter(method -> !overrides(type, method))
                            .forEach(method -> forgotten.add(type.getName() + " forwards no " + method.getFullName()));
                }
            }
        }
        assertThat(decorators).as("decorators that were found").isGreaterThan(10);
        assertThat(forgotten).isEmpty();
    }

    /** Classes and test classes of the modules on the class path. Other modules may still be compiling. */
    private static List<Path> compiled() {
        // A module's jar is on the class path from its own folder, or from the local repository.
        List<String> jars = Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
                .map(entry -> new File(entry).getName())
                .filter(name -> name.endsWith(".jar"))
                .toList();
        Stream<Path> others = SourceTree.files(Path.of("..")).stream()
                .filter(file -> file.endsWith("pom.xml"))
                .map(pom -> pom.resolveSibling("target"))
                .filter(target -> jars.stream().anyMatch(jar -> Files.exists(target.resolve(jar))));
        return Stream.concat(Stream.of(Path.of("../distribution/target")), others)
                .distinct()
                .flatMap(target -> Stream.of(target.resolve("classes"), target.resolve("test-classes")))
                .filter(Files::isDirectory)
                .toList();
    }

    /**
     * Whether objects of {@code type} hold another one that is a {@code port}, or a kind of it. A plug-in that offers some
     * parts of another one stands before none.
     */
    private static boolean holds(JavaClass type, JavaClass port) {
        return !type.isInterface()
                && !port.isEquivalentTo(KvorumPlugin.class)
                && type.getAllFields().stream()
                        .filter(field -> !field.getModifiers().contains(JavaModifier.STATIC))
                        .anyMatch(field -> field.getRawType().isAssignableTo(port.getName()));
    }

    private static boolean isDefault(JavaMethod method) {
        return !method.getModifiers().contains(JavaModifier.ABSTRACT)
                && !method.getModifiers().contains(JavaModifier.STATIC)
                && !method.getModifiers().contains(JavaModifier.PRIVATE);
    }

    private static boolean overrides(JavaClass type, JavaMethod method) {
        return Stream.concat(Stream.of(type), type.getAllRawSuperclasses().stream())
                .flatMap(owner -> owner.getMethods().stream())
                .anyMatch(own -> own.getName().equals(method.getName())
                        && own.getRawParameterTypes().equals(method.getRawParameterTypes()));
    }
}
