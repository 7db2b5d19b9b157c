package io.kvorum.server.config;

import io.kvorum.server.config.setting.PartSettings;
import io.kvorum.server.config.setting.SettingCatalog;
import io.kvorum.server.config.source.ConfigFile;
import io.kvorum.server.config.source.Findings;
import io.kvorum.server.config.source.Given;
import io.kvorum.server.config.source.Origin;
import io.kvorum.server.plugin.InstalledPlugins;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/** The default settings of a custom build, from {@code conf/defaults.yml} in its installation. Every other source overrides them. */
public final class BuildDefaults {
    private static final Set<String> REQUIRED_PLUGINS = Set.of(
            PartSettings.CONSENSUS.name(),
            PartSettings.WAL.name(),
            PartSettings.STORAGE.name(),
            PartSettings.PEER_TRANSPORT.name(),
            PartSettings.CLIENT_TRANSPORTS.name());

    private final Optional<Path> file;
    private final Predicate<String> included;

    private BuildDefaults(Optional<Path> file, Predicate<String> included) {
        this.file = file;
        this.included = included;
    }

    /** The defaults of the installation whose launcher started this process; empty without a launcher. */
    public static BuildDefaults installed() {
        return of(Optional.ofNullable(System.getProperty(InstalledPlugins.HOME_PROPERTY))
                .map(Path::of));
    }

    static BuildDefaults of(Optional<Path> home) {
        return new BuildDefaults(
                home.map(directory -> directory.resolve("conf/defaults.yml")).filter(Files::exists), name -> true);
    }

    /**
     * Only the selection of the plug-ins that every member needs. Temporary members, such as those of {@code kvorum prepare}, must
     * not use the real member's directories, addresses, interceptors or exporters.
     */
    BuildDefaults requiredPluginsOnly() {
        return new BuildDefaults(file, REQUIRED_PLUGINS::contains);
    }

    Map<String, Given> read(SettingCatalog catalog, Findings findings) {
        Map<String, Given> defaults = new LinkedHashMap<>();
        file.map(Path::toString).ifPresent(path -> {
            Origin origin = new Origin(Origin.Source.BUILD, path);
            ConfigFile.read(path, findings).settings(catalog, findings).forEach((name, value) -> {
                if (included.test(name)) {
                    defaults.put(name, new Given(name, value.text(), origin));
                }
            });
        });
        return defaults;
    }
}
