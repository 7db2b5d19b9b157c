package io.kvorum.server.plugin;

import io.kvorum.spi.ComponentException;
import io.kvorum.spi.ComponentFactory;
import io.kvorum.spi.KvorumPlugin;
import io.kvorum.spi.ServiceLookup;
import java.io.IOException;
import java.net.MalformedURLException;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.stream.Stream;

/**
 * Finds plug-ins: on the class path, and in a folder where each jar is one plug-in, and each folder with jars is one
 * plug-in with its libraries. Those in the folder get class loaders of their own (see {@link PluginClassLoader}).
 */
public final class PluginLoader {
    private PluginLoader() {}

    /**
     * All plug-ins, in the order in which they were found.
     *
     * @param server the class loader of the server
     * @param folder where to look for jars besides; a folder that does not exist is an error
     * @throws PluginsException with all in the folder that cannot be used
     */
    public static List<KvorumPlugin> load(ClassLoader server, Optional<Path> folder) {
        List<KvorumPlugin> plugins = new ArrayList<>(loadServices(server, "the class path"));
        List<ComponentException> broken = new ArrayList<>();
        for (Path entry : folder.map(PluginLoader::entries).orElse(List.of())) {
            try {
                plugins.addAll(loadEntry(entry, server));
            } catch (ComponentException failure) {
                broken.add(failure);
            }
        }
        PluginsException.throwIfAny(broken);
        return plugins;
    }

    /** The plug-ins that are found, followed by {@code given}. A given one replaces the found instance with its class and name. */
    public static List<KvorumPlugin> load(ClassLoader server, Optional<Path> folder, List<KvorumPlugin> given) {
        List<KvorumPlugin> plugins = load(server, folder);
        for (KvorumPlugin plugin : given) {
            plugins.removeIf(found ->
                    found.getClass() == plugin.getClass() && found.name().equals(plugin.name()));
        }
        plugins.addAll(given);
        return plugins;
    }

    /** Implements {@link ServiceLookup#find}. */
    static <T> List<T> find(Class<T> service, ClassLoader server, Optional<Path> folder) {
        List<T> found = new ArrayList<>(ServiceLookup.ofClassPath().find(service));
        for (Path entry : folder.map(PluginLoader::entries).orElse(List.of())) {
            ClassLoader loader = loaderOf(entry, server, Optional.of(service));
            found.addAll(PluginCode.call(loader, () -> "the plug-in in " + entry, () -> instantiate(service, loader)));
        }
        return found;
    }

    private static <T> List<T> instantiate(Class<T> service, ClassLoader loader) {
        return ServiceLoader.load(service, loader).stream()
                .map(ServiceLoader.Provider::get)
                .toList();
    }

    private static ClassLoader loaderOf(Path entry, ClassLoader server, Optional<Class<?>> service) {
        URL[] jars = (Files.isDirectory(entry) ? jarsIn(entry) : List.of(entry))
                .stream().map(PluginLoader::toUrl).toArray(URL[]::new);
        return new PluginClassLoader(entry, jars, server, service);
    }

    private static List<KvorumPlugin> loadEntry(Path entry, ClassLoader server) {
        List<KvorumPlugin> found = loadServices(loaderOf(entry, server, Optional.empty()), entry.toString());
        if (found.isEmpty()) {
            throw new ComponentException(
                    entry + " is in the plug-in directory but declares no plug-in in META-INF/services/"
                            + KvorumPlugin.class.getName());
        }
        return found;
    }

    /** Parts are asked for as well: a class that is missing shows here, and not when one of them is chosen. */
    private static List<KvorumPlugin> loadServices(ClassLoader loader, String place) {
        return PluginCode.call(loader, () -> "the plug-in in " + place, () -> {
            List<KvorumPlugin> plugins = instantiate(KvorumPlugin.class, loader);
            for (KvorumPlugin plugin : plugins) {
                for (Port port : Port.values()) {
                    port.factoriesOf(plugin).forEach(ComponentFactory::configKeys);
                }
            }
            return plugins;
        });
    }

    private static List<Path> entries(Path folder) {
        if (Files.notExists(folder)) {
            throw new ComponentException("the plug-in directory " + folder + " (--plugin-dir) does not exist");
        }
        return list(folder).stream()
                .filter(entry -> isJar(entry)
                        || Files.isDirectory(entry) && !jarsIn(entry).isEmpty())
                .toList();
    }

    private static List<Path> jarsIn(Path folder) {
        return list(folder).stream().filter(PluginLoader::isJar).toList();
    }

    private static boolean isJar(Path file) {
        return Files.isRegularFile(file) && file.getFileName().toString().endsWith(".jar");
    }

    private static List<Path> list(Path folder) {
        try (Stream<Path> entries = Files.list(folder)) {
            return entries.sorted().toList();
        } catch (IOException unreadable) {
            throw new ComponentException(
                    "the plug-in directory " + folder + " cannot be read: " + unreadable, unreadable);
        }
    }

    private static URL toUrl(Path jar) {
        try {
            return jar.toUri().toURL();
        } catch (MalformedURLException impossible) {
            throw new IllegalStateException("cannot convert a file path to a URL", impossible);
        }
    }
}
