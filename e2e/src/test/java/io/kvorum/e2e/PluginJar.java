package io.kvorum.e2e;

import io.kvorum.spi.KvorumPlugin;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.stream.Stream;

/** A plug-in of a test, as a jar for {@code --plugin-dir}. */
public final class PluginJar {
    private PluginJar() {}

    /**
     * Writes it.
     *
     * @param plugin what the jar's service file names
     * @param others the classes that it needs besides
     */
    public static void write(Path jar, Class<? extends KvorumPlugin> plugin, Class<?>... others) {
        try (OutputStream file = Files.newOutputStream(jar);
                JarOutputStream out = new JarOutputStream(file)) {
            add(out, plugin);
            for (Class<?> other : others) {
                add(out, other);
            }
            addService(out, plugin);
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    /**
     * Writes it with classes that a test cannot name.
     *
     * @param classes a pattern of the names of class files in the plug-in's package
     */
    public static void write(Path jar, Class<? extends KvorumPlugin> plugin, String classes) throws IOException {
        String folder = plugin.getPackageName().replace('.', '/');
        try (OutputStream file = Files.newOutputStream(jar);
                JarOutputStream out = new JarOutputStream(file)) {
            for (Path type : classFiles(folder)) {
                if (type.getFileName().toString().matches(classes)) {
                    out.putNextEntry(new JarEntry(folder + "/" + type.getFileName()));
                    Files.copy(type, out);
                }
            }
            addService(out, plugin);
        }
    }

    /** Lists the compiled files of a package, given as a folder, in these tests and in the examples with their tests. */
    public static List<Path> classFiles(String folder) throws IOException {
        List<Path> found = new ArrayList<>();
        for (String root :
                List.of("target/test-classes", "../examples/target/classes", "../examples/target/test-classes")) {
            if (Files.isDirectory(Path.of(root, folder))) {
                try (Stream<Path> files = Files.list(Path.of(root, folder))) {
                    files.sorted().forEach(found::add);
                }
            }
        }
        return found;
    }

    private static void addService(JarOutputStream out, Class<?> plugin) throws IOException {
        out.putNextEntry(new JarEntry("META-INF/services/" + KvorumPlugin.class.getName()));
        out.write(plugin.getName().getBytes(StandardCharsets.UTF_8));
    }

    private static void add(JarOutputStream out, Class<?> type) throws IOException {
        String name = type.getName().replace('.', '/') + ".class";
        out.putNextEntry(new JarEntry(name));
        try (InputStream bytes = type.getClassLoader().getResourceAsStream(name)) {
            bytes.transferTo(out);
        }
    }
}
