package io.kvorum.server;

import io.kvorum.server.config.ConfigurationSources;
import io.kvorum.server.config.ConfigurationSources.Request;
import io.kvorum.server.config.setting.LogSettings;
import io.kvorum.server.config.source.CommandLine.Action;
import io.kvorum.server.config.source.Given;
import io.kvorum.server.logging.ProcessLogging;
import io.kvorum.server.plugin.InstalledPlugins;
import io.kvorum.spi.ComponentException;
import io.kvorum.spi.config.ConfigKey;
import java.util.Map;

/** Applies the log settings to what plug-ins log while they load, which is before the settings can be validated. */
final class LoadingLog {
    private LoadingLog() {}

    /** Reads the settings. After a failure the log is standard error again, so that the operator sees the cause. */
    static Request read(ConfigurationSources sources, boolean json) {
        if (!ProcessLogging.isConfigurable()) {
            return sources.read(InstalledPlugins::registry);
        }
        try {
            return sources.read(LoadingLog::apply, InstalledPlugins::registry);
        } catch (RuntimeException refused) {
            ProcessLogging.apply("info", Map.of(), json, "default");
            throw refused;
        }
    }

    private static void apply(Action action, Map<String, Given> given) {
        try {
            ProcessLogging.apply(
                    action == Action.HELP ? "warn" : value(LogSettings.LOG_LEVEL, given),
                    LogSettings.overrides(value(LogSettings.LOG_LEVEL_OVERRIDES, given)),
                    value(LogSettings.LOG_FORMAT, given).equals("json"),
                    action == Action.START ? value(LogSettings.LOG_OUTPUTS, given) : "default");
        } catch (IllegalArgumentException | ComponentException invalid) {
            // The invalid setting is reported later.
        }
    }

    private static String value(ConfigKey<String> key, Map<String, Given> given) {
        Given value = given.get(key.name());
        return value == null ? key.defaultValue().orElseThrow() : key.parse(value.text());
    }
}
