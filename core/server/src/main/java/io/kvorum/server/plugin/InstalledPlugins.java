package io.kvorum.server.plugin;

import io.kvorum.spi.ServiceLookup;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** The plug-ins that a program finds which was started from the archive. */
public final class InstalledPlugins {
    /** Set by the launchers: where the archive was unpacked. */
    public static final String HOME_PROPERTY = "kvorum.home";

    private InstalledPlugins() {}

    /**
     * All parts.
     *
     * @param folder where to look besides the class path; if none is given, the archive's own is taken
     */
    public static PluginRegistry registry(Optional<Path> folder) {
        return PluginRegistry.of(PluginLoader.load(InstalledPlugins.class.getClassLoader(), orDefault(folder)));
    }

    /** Searches the same places as {@link #registry}. */
    public static ServiceLookup services(Optional<Path> folder) {
        return new ServiceLookup() {
            @Override
            public <T> List<T> find(Class<T> service) {
                return PluginLoader.find(service, InstalledPlugins.class.getClassLoader(), orDefault(folder));
            }
        };
    }

    private static Optional<Path> orDefault(Optional<Path> folder) {
        return folder.or(() -> Optional.ofNullable(System.getProperty(HOME_PROPERTY))
                .map(home -> Path.of(home, "plugins"))
                .filter(Files::isDirectory));
    }
}
