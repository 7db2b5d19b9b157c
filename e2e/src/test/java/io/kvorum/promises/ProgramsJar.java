package io.kvorum.promises;

import io.kvorum.e2e.fixtures.PluginJar;
import io.kvorum.examples.atonce.AtOncePlugin;
import io.kvorum.examples.redis.RedisPlugin;
import io.kvorum.examples.sameprocess.SameProcessPlugin;
import io.kvorum.examples.singlefile.SingleFilePlugin;
import io.kvorum.examples.wholefile.WholeFilePlugin;
import io.kvorum.promises.program.EmbeddedProgram;
import io.kvorum.spi.KvorumPlugin;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.stream.Collectors;

/** The compiled programs of this build: what the pages show, with one plug-in for each port, and {@link EmbeddedProgram}. */
final class ProgramsJar {
    private static final List<Class<? extends KvorumPlugin>> PLUGINS = List.of(
            SingleFilePlugin.class,
            WholeFilePlugin.class,
            AtOncePlugin.class,
            SameProcessPlugin.class,
            RedisPlugin.class);

    private ProgramsJar() {}

    static void write(Path file) throws IOException {
        try (JarOutputStream jar = new JarOutputStream(Files.newOutputStream(file))) {
            for (Class<?> plugin : PLUGINS) {
                addPackage(jar, plugin);
            }
            addPackage(jar, EmbeddedProgram.class);
            String plugins = PLUGINS.stream().map(Class::getName).collect(Collectors.joining("\n"));
            add(jar, "META-INF/services/" + KvorumPlugin.class.getName(), plugins.getBytes(StandardCharsets.UTF_8));
        }
    }

    private static void addPackage(JarOutputStream jar, Class<?> member) throws IOException {
        String folder = member.getPackageName().replace('.', '/');
        for (Path type : PluginJar.classFiles(folder)) {
            add(jar, folder + "/" + type.getFileName(), Files.readAllBytes(type));
        }
    }

    private static void add(JarOutputStream jar, String name, byte[] content) throws IOException {
        JarEntry entry = new JarEntry(name);
        entry.setTime(0);
        jar.putNextEntry(entry);
        jar.write(content);
    }
}
