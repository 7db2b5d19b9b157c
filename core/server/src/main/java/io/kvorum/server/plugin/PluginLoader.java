package io.kvorum.server.plugin;

import io.kvorum.spi.ComponentException;
import io.kvorum.spi.ComponentFactory;
import io.kvorum.spi.KvorumPlugin;
import io.kvorum.spi.ServiceLookup;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.ServiceLoader.Provider;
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
        for (PluginFiles entry : folder.map(PluginFiles::in).orElse(List.of())) {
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
        for (PluginFiles entry : folder.map(PluginFiles::in).orElse(List.of())) {
            PluginClassLoader loader = new PluginClassLoader(entry, server, Optional.of(service));
            if (loader.declares(service.getName())) {
                registerDrivers(loader, server);
                String who = "the plug-in in " + entry.path();
                found.addAll(PluginCode.call(loader, () -> who, () -> instantiate(service, loader, who)));
            }
        }
        return found;
    }

    private static <T> List<T> instantiate(Class<T> service, ClassLoader loader, String who) {
        Stream<Provider<T>> providers = ServiceLoader.load(service, loader).stream();
        if (loader instanceof PluginClassLoader plugin) {
            // On the module path, ServiceLoader also finds the server's providers.
            providers = providers
                    .filter(provider -> !provider.type().getModule().isNamed())
                    .peek(provider -> JarChecks.requireOneVersion(
                            provider.type(), plugin.files().jars()));
        }
        return providers
                .map(provider -> PluginCode.load(provider.type(), who, provider::get))
                .toList();
    }

    private static void registerDrivers(PluginClassLoader loader, ClassLoader server) {
        if (loader.declares("java.sql.Driver")
                && ModuleLayer.boot().findModule("java.sql").isPresent()) {
            JdbcDrivers.register(loader, server);
        }
    }

    private static List<KvorumPlugin> loadEntry(PluginFiles entry, ClassLoader server) {
        entry.jars().forEach(JarChecks::requireReadable);
        PluginClassLoader loader = new PluginClassLoader(entry, server, Optional.empty());
        registerDrivers(loader, server);
        List<KvorumPlugin> found = loadServices(loader, entry.path().toString());
        if (found.isEmpty()) {
            throw JarChecks.invalidSignature(loader)
                    .orElseGet(() -> new ComponentException(
                            entry.path() + " is in the plug-in directory but declares no plug-in in META-INF/services/"
                                    + KvorumPlugin.class.getName()));
        }
        JarChecks.warnOfOtherVersions(entry.jars(), loader);
        return found;
    }

    /** Parts are asked for as well: a class that is missing shows here, and not when one of them is chosen. */
    private static List<KvorumPlugin> loadServices(ClassLoader loader, String place) {
        String who = "the plug-in in " + place;
        return PluginCode.call(loader, () -> who, () -> {
            List<KvorumPlugin> plugins = instantiate(KvorumPlugin.class, loader, who);
            for (KvorumPlugin plugin : plugins) {
                for (Port port : Port.values()) {
                    PluginCode.load(
                            plugin.getClass(),
                            who,
                            () -> port.factoriesOf(plugin).stream()
                                    .map(ComponentFactory::configKeys)
                                    .toList());
                }
            }
            return plugins;
        });
    }
}
