package io.kvorum.server.plugin;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.kvorum.spi.KvorumPlugin;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;

/** Builds the jars of a plug-in directory, and loads them. */
final class Jars {
    private final Map<String, byte[]> entries = new HashMap<>();

    /** A jar that declares this plug-in, and contains it with its nested classes. */
    static Jars plugin(Class<? extends KvorumPlugin> plugin) throws IOException {
        Jars jar = new Jars().text("META-INF/services/" + KvorumPlugin.class.getName(), plugin.getName());
        for (Class<?> nested : plugin.getDeclaredClasses()) {
            jar.type(nested);
        }
        return jar.type(plugin);
    }

    Jars type(Class<?> type) throws IOException {
        String name = type.getName().replace('.', '/') + ".class";
        try (InputStream bytes = type.getResourceAsStream("/" + name)) {
            return bytes(name, bytes.readAllBytes());
        }
    }

    Jars text(String name, String content) {
        return bytes(name, content.getBytes(UTF_8));
    }

    Jars bytes(String name, byte[] content) {
        entries.put(name, content);
        return this;
    }

    Path write(Path file) throws IOException {
        Files.createDirectories(file.getParent());
        try (JarOutputStream jar = new JarOutputStream(Files.newOutputStream(file))) {
            for (Map.Entry<String, byte[]> entry : entries.entrySet()) {
                jar.putNextEntry(new JarEntry(entry.getKey()));
                jar.write(entry.getValue());
            }
        }
        return file;
    }

    /** The plug-ins of the directory, without those of the class path. */
    static List<KvorumPlugin> load(Path directory) {
        ClassLoader server = Jars.class.getClassLoader();
        return PluginLoader.load(server, Optional.of(directory)).stream()
                .filter(plugin -> !server.equals(plugin.getClass().getClassLoader()))
                .toList();
    }
}
