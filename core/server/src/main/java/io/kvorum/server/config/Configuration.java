package io.kvorum.server.config;

import io.kvorum.server.config.setting.ClusterSettings;
import io.kvorum.server.config.setting.MemberSettings;
import io.kvorum.server.config.setting.PartSettings;
import io.kvorum.server.config.source.Origin;
import io.kvorum.server.plugin.InstalledPlugins;
import io.kvorum.server.plugin.Part;
import io.kvorum.server.plugin.Port;
import io.kvorum.spi.ComponentException;
import io.kvorum.spi.ServiceLookup;
import io.kvorum.spi.config.Config;
import io.kvorum.spi.config.ConfigKey;
import io.kvorum.spi.decorator.DecoratorFactory;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Validated settings of a node: the server's own, the chosen parts and theirs. Immutable. */
public final class Configuration {
    private final Config values;
    private final Map<String, Origin> origins;
    private final ChosenParts parts;
    private final Map<Part, Config> partConfigs;
    private final List<EffectiveSetting> effective;
    private final List<String> warnings;
    private final List<String> foundingProblems;

    /**
     * One line of {@code --print-config}.
     *
     * @param text the value as it can be given; stars for a secret
     */
    public record EffectiveSetting(String name, String text, Origin origin) {}

    /**
     * The parts that make up this node.
     *
     * @param wal empty if the consensus algorithm keeps no log
     * @param peerTransport empty if there are no other members to talk to
     * @param optional the interceptors, authenticators, exporters, services and decorators
     */
    public record ChosenParts(
            Part consensus,
            Optional<Part> wal,
            Part storage,
            Optional<Part> peerTransport,
            List<Part> clientTransports,
            List<Part> optional) {
        public ChosenParts {
            clientTransports = List.copyOf(clientTransports);
            optional = List.copyOf(optional);
        }

        /** The selected interceptors, authenticators, exporters, services or decorators, in order. */
        public List<Part> of(Port port) {
            return optional.stream().filter(part -> part.port() == port).toList();
        }

        /** All selected implementations. */
        public List<Part> all() {
            List<Part> all = new ArrayList<>(List.of(consensus, storage));
            wal.ifPresent(all::add);
            peerTransport.ifPresent(all::add);
            all.addAll(clientTransports);
            all.addAll(optional);
            return all;
        }
    }

    Configuration(
            Config values,
            Map<String, Origin> origins,
            ChosenParts parts,
            Map<Part, Config> partConfigs,
            List<EffectiveSetting> effective,
            List<String> warnings,
            List<String> foundingProblems) {
        this.values = values;
        this.origins = Map.copyOf(origins);
        this.parts = parts;
        this.partConfigs = Map.copyOf(partConfigs);
        this.effective = List.copyOf(effective);
        this.warnings = List.copyOf(warnings);
        this.foundingProblems = List.copyOf(foundingProblems);
    }

    /** The value of one of the server's own settings. */
    public <T> T get(ConfigKey<T> key) {
        return values.get(key);
    }

    /** All of the server's own settings. */
    public Config values() {
        return values;
    }

    /** Whether somebody gave the setting. */
    public boolean isSet(ConfigKey<?> key) {
        return origins.containsKey(key.name());
    }

    /** The directory of the node's data (S2: named after the member). */
    public String dataDirectory() {
        String given = get(MemberSettings.DATA_DIR);
        return given.isEmpty() ? get(MemberSettings.NAME) + ".etcd" : given;
    }

    /** The founding members as text (C73: alone under its own name and address, if nobody says otherwise). */
    public String initialCluster() {
        String given = get(ClusterSettings.INITIAL_CLUSTER);
        if (!given.isEmpty()) {
            return given;
        }
        String name = get(MemberSettings.NAME);
        return get(ClusterSettings.INITIAL_ADVERTISE_PEER_URLS).urls().stream()
                .map(url -> name + "=" + url)
                .reduce((left, right) -> left + "," + right)
                .orElse("");
    }

    /** The value of {@code --plugin-dir}; empty if the default applies. */
    public Optional<Path> pluginDirectory() {
        return Optional.of(get(PartSettings.PLUGIN_DIR))
                .filter(directory -> !directory.isEmpty())
                .map(Path::of);
    }

    /** Finds the plug-ins that extend other plug-ins. */
    public ServiceLookup services() {
        return InstalledPlugins.services(pluginDirectory());
    }

    public ChosenParts parts() {
        return parts;
    }

    /** The same without the decorators that only a serving member runs (DEC-4). */
    public Configuration withRequiredDecoratorsOnly() {
        List<Part> required = parts.optional().stream()
                .filter(part -> !(part.factory() instanceof DecoratorFactory<?> decorator)
                        || part.call(decorator::changesBytes))
                .toList();
        ChosenParts fewer = new ChosenParts(
                parts.consensus(),
                parts.wal(),
                parts.storage(),
                parts.peerTransport(),
                parts.clientTransports(),
                required);
        return new Configuration(values, origins, fewer, partConfigs, effective, warnings, foundingProblems);
    }

    /** The settings of a chosen part. */
    public Config of(Part part) {
        return partConfigs.get(part);
    }

    public List<EffectiveSetting> effective() {
        return effective;
    }

    /** Fails if the settings ask for a way to start that Kvorum lacks. A member that has data, or joins a cluster, needs none. */
    public void requireAbleToFound() {
        if (!foundingProblems.isEmpty()) {
            throw new ComponentException(String.join("; ", foundingProblems));
        }
    }

    /** What was odd but not wrong; for the log. */
    public List<String> warnings() {
        return warnings;
    }
}
