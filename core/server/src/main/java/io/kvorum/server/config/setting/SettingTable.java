package io.kvorum.server.config.setting;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** All settings of the server itself; those of parts come from their factories. */
public final class SettingTable {
    private final Map<String, Setting> byName = new LinkedHashMap<>();
    private final Map<String, Setting> byFileKey = new LinkedHashMap<>();

    private SettingTable(Stream<List<Setting>> groups) {
        groups.flatMap(List::stream).forEach(setting -> {
            if (byName.put(setting.name(), setting) != null) {
                throw new IllegalStateException("setting given twice: " + setting.name());
            }
            byFileKey.put(setting.fileKey(), setting);
        });
    }

    public static SettingTable create() {
        return new SettingTable(Stream.of(
                PartSettings.all(),
                MemberSettings.all(),
                ClusterSettings.all(),
                JoinSettings.all(),
                SecuritySettings.all(),
                UserSettings.all(),
                LogSettings.all(),
                TuningSettings.all()));
    }

    public List<Setting> settings() {
        return List.copyOf(byName.values());
    }

    public Optional<Setting> find(String name) {
        return Optional.ofNullable(byName.get(name));
    }

    public Optional<Setting> findByFileKey(String key) {
        return Optional.ofNullable(byFileKey.get(key));
    }

    public Set<String> fileKeys() {
        return byFileKey.keySet();
    }
}
