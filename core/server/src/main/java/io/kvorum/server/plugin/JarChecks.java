package io.kvorum.server.plugin;

import io.kvorum.spi.ComponentException;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.stream.Collectors;
import java.util.zip.ZipException;
import org.slf4j.LoggerFactory;

/** Reports what a class loader passes over in silence: it skips a jar that it cannot open, and takes the first of two classes. */
final class JarChecks {
    private JarChecks() {}

    /** @throws ComponentException if the jar cannot be opened */
    static void requireReadable(Path jar) {
        try (JarFile file = new JarFile(jar.toFile(), false)) {
            file.getManifest();
        } catch (IOException failure) {
            String remedy = failure instanceof ZipException
                    ? "it is truncated or is not a jar, so copy it again"
                    : "check the file and its permissions";
            throw new ComponentException("cannot read " + jar + " (" + failure.getMessage() + "); " + remedy, failure);
        }
    }

    /** Finds a plug-in's jar that fails verification. Called only after a failure, because a jar that is never used does no harm. */
    static Optional<ComponentException> invalidSignature(ClassLoader loader) {
        for (Path jar :
                loader instanceof PluginClassLoader plugin ? plugin.files().jars() : List.<Path>of()) {
            try (JarFile file = new JarFile(jar.toFile())) {
                for (JarEntry entry : file.stream().toList()) {
                    file.getInputStream(entry).transferTo(OutputStream.nullOutputStream());
                }
            } catch (SecurityException invalid) {
                return Optional.of(new ComponentException(
                        "the signature of " + jar + " is invalid (" + invalid.getMessage()
                                + "); if it is a fat jar, remove the signature files META-INF/*.SF, *.DSA, *.RSA and *.EC",
                        invalid));
            } catch (IOException ignored) {
                // The original failure is reported.
            }
        }
        return Optional.empty();
    }

    /** @throws ComponentException if two jars that are not identical contain this class */
    static void requireOneVersion(Class<?> type, List<Path> jars) {
        String entry = type.getName().replace('.', '/') + ".class";
        List<Path> containing =
                jars.stream().filter(jar -> classesIn(jar).contains(entry)).toList();
        for (Path jar : containing) {
            if (differ(containing.get(0), jar)) {
                throw new ComponentException(containing.get(0) + " and " + jar + " both contain " + type.getName()
                        + "; remove the version that should not run");
            }
        }
    }

    /** Warns of jars that share a class and whose names differ only in a version or a group ID. Other overlaps are common, and harmless. */
    static void warnOfOtherVersions(List<Path> jars, ClassLoader loader) {
        for (List<Path> versions : jars.stream()
                .collect(Collectors.groupingBy(jar -> jar.getFileName()
                        .toString()
                        .replaceFirst("(-\\d.*)?\\.jar$", "")
                        .replaceFirst(".*\\.", "")))
                .values()) {
            for (Path jar : versions) {
                versions.stream()
                        .filter(used -> !used.equals(jar) && hides(used, jar, loader) && differ(used, jar))
                        .findFirst()
                        .ifPresent(used -> LoggerFactory.getLogger(JarChecks.class)
                                .warn(
                                        "ignoring {}, because {} is another version of it and comes first on the class path; delete the one that should not run",
                                        jar,
                                        used.getFileName()));
            }
        }
    }

    /** Warns of the jars of modules that Kvorum no longer has. The launchers' {@code order_jars} omits them from the class path. */
    static void warnOfRemovedModules(List<Path> jars) {
        for (Path jar : jars) {
            if (jar.getFileName().toString().matches("kvorum-formats-\\d.*")) {
                LoggerFactory.getLogger(JarChecks.class)
                        .warn("ignoring {}, because it is left over from an earlier release; delete it", jar);
            }
        }
    }

    private static boolean hides(Path used, Path other, ClassLoader loader) {
        Set<String> hidden = classesIn(other);
        Optional<String> common =
                classesIn(used).stream().filter(hidden::contains).findFirst();
        return common.map(loader::getResource)
                .filter(url -> url.toString().contains("/" + used.getFileName() + "!"))
                .isPresent();
    }

    private static Set<String> classesIn(Path jar) {
        try (JarFile file = new JarFile(jar.toFile(), false)) {
            return file.stream()
                    .map(JarEntry::getName)
                    .filter(name -> name.endsWith(".class") && !name.endsWith("module-info.class"))
                    .collect(Collectors.toSet());
        } catch (IOException unreadable) {
            return Set.of(); // The class loader finds none there either.
        }
    }

    private static boolean differ(Path one, Path other) {
        try {
            return Files.mismatch(one, other) >= 0;
        } catch (IOException unreadable) {
            return true;
        }
    }
}
