package io.kvorum.server.config.setting;

import io.kvorum.server.plugin.Part;
import io.kvorum.server.plugin.PluginRegistry;
import io.kvorum.spi.config.ConfigKey;
import io.kvorum.spi.config.NearestName;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Every name that can be given: the server's own settings and those of all parts that were found. */
public final class SettingCatalog {
    private final SettingTable table;
    private final Map<String, List<PartKey>> partKeys = new LinkedHashMap<>();

    /** A setting of a part. */
    public record PartKey(Part part, ConfigKey<?> key) {}

    public SettingCatalog(SettingTable table, PluginRegistry registry) {
        this.table = table;
        for (Part part : registry.parts()) {
            for (ConfigKey<?> key : part.configKeys()) {
                partKeys.computeIfAbsent(part.settingName(key), absent -> new ArrayList<>())
                        .add(new PartKey(part, key));
            }
        }
    }

    public SettingTable table() {
        return table;
    }

    public boolean knows(String name) {
        return table.find(name).isPresent() || partKeys.containsKey(name);
    }

    /** Whether the flag alone means true, and a word after it is not its value (C1). */
    public boolean isBoolean(String name) {
        return keyOf(name)
                .map(key -> key.type().equals("boolean"))
                .orElseGet(() -> NameRule.of(name, this).action() == NameRule.Action.GATE);
    }

    public boolean isDuration(String name) {
        return keyOf(name).map(key -> key.type().equals("duration")).orElse(false);
    }

    public boolean isNumber(String name) {
        return keyOf(name)
                .map(key -> List.of("number", "bytes").contains(key.type()))
                .orElse(false);
    }

    public boolean isText(String name) {
        return keyOf(name).map(key -> key.type().equals("text")).orElse(false);
    }

    /** Whether its value is never shown. */
    public boolean isSecret(String name) {
        return keyOf(name).map(ConfigKey::secret).orElse(false)
                || partKeys(name).stream().anyMatch(owner -> owner.key().secret());
    }

    public boolean isUrlList(String name) {
        return keyOf(name).map(key -> key.type().equals("URLs")).orElse(false);
    }

    public List<PartKey> partKeys(String name) {
        return partKeys.getOrDefault(name, List.of());
    }

    /** What may be meant by an unknown name, as the end of a sentence; empty if nothing is near. */
    public String hint(String name) {
        return NearestName.of(name, names(), Math.max(2, name.length() / 3))
                .map(near -> "; did you mean --" + near + "?")
                .orElse("");
    }

    /** Like {@link #hint}, for a key that may be in a block of the file. */
    public String fileHint(String key) {
        String last = key.substring(key.lastIndexOf('.') + 1);
        if (last.equals(key)) {
            return hint(key);
        }
        return NearestName.of(key, table.fileKeys(), 2)
                .filter(near -> !last.contains("crl")) // Revocation lists have no key in a block.
                .map(near -> "; did you mean " + near + "?")
                .orElse("; write the flag's name at the top level");
    }

    /** Returns the setting that is one typing error away: a wrong, missing or extra letter, or two swapped ones. */
    public Optional<String> misspelling(String name) {
        return NearestName.of(name, names(), 1)
                .or(() -> NearestName.of(name, names(), 2).filter(near -> Arrays.equals(letters(near), letters(name))));
    }

    private static int[] letters(String name) {
        return name.chars().sorted().toArray();
    }

    private Collection<String> names() {
        List<String> names = new ArrayList<>(partKeys.keySet());
        table.settings().forEach(setting -> names.add(setting.name()));
        names.addAll(List.of("config-file", "print-config", "version", "help"));
        return names;
    }

    public Optional<? extends ConfigKey<?>> keyOf(String name) {
        return table.find(name)
                .<ConfigKey<?>>map(Setting::key)
                .or(() -> partKeys(name).stream().findFirst().map(PartKey::key));
    }
}
