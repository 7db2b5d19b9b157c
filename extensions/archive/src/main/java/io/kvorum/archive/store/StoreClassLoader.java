package io.kvorum.archive.store;

import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Isolates a store plug-in and its libraries. The server's plug-in class loader cannot be used: it hides this package,
 * and the command-line tools do not have it.
 */
final class StoreClassLoader extends URLClassLoader {
    static {
        registerAsParallelCapable();
    }

    private static final List<String> SHARED = List.of("io.kvorum.archive.store.", "io.kvorum.spi.", "org.slf4j.");

    private final ClassLoader host;

    private StoreClassLoader(Path plugin, URL[] jars, ClassLoader host) {
        super("store " + plugin.getFileName(), jars, ClassLoader.getPlatformClassLoader());
        this.host = host;
    }

    /** One loader for each jar, and each directory of jars, in the given or the default plug-in directory. */
    static List<ClassLoader> ofPlugins(Optional<Path> directory, ClassLoader host) throws IOException {
        Optional<Path> used = directory.or(() -> Optional.ofNullable(System.getProperty("kvorum.home"))
                .map(home -> Path.of(home, "plugins"))
                .filter(Files::isDirectory));
        List<ClassLoader> loaders = new ArrayList<>();
        for (Path plugin : used.isPresent() ? list(used.get()) : List.<Path>of()) {
            List<URL> jars = new ArrayList<>();
            for (Path file : Files.isDirectory(plugin) ? list(plugin) : List.of(plugin)) {
                if (file.toString().endsWith(".jar")) {
                    jars.add(file.toUri().toURL());
                }
            }
            loaders.add(new StoreClassLoader(plugin, jars.toArray(URL[]::new), host));
        }
        return loaders;
    }

    private static List<Path> list(Path directory) throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.sorted().toList();
        }
    }

    @Override
    protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
        return SHARED.stream().anyMatch(name::startsWith) ? host.loadClass(name) : super.loadClass(name, resolve);
    }
}
