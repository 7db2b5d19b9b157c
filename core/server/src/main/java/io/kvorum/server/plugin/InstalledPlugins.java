package io.kvorum.server.plugin;

import java.nio.file.Files;
import java.nio.file.Path;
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
        Optional<Path> used = folder.or(() -> Optional.ofNullable(System.getProperty(HOME_PROPERTY))
                .map(home -> Path.of(home, "plugins"))
                .filter(Files::isDirectory));
        return PluginRegistry.of(PluginLoader.load(InstalledPlugins.class.getClassLoader(), used));
    }
}
