package io.kvorum.server;

import io.kvorum.server.config.ConfigurationSources;
import io.kvorum.server.config.ConfigurationSources.Request;
import io.kvorum.server.config.setting.LogSettings;
import io.kvorum.server.config.source.CommandLine.Action;
import io.kvorum.server.config.source.Given;
import io.kvorum.server.logging.ProcessLogging;
import io.kvorum.server.plugin.InstalledPlugins;
import io.kvorum.spi.config.ConfigKey;
import java.util.Map;

/** Applies the log settings to what plug-ins log while they load, which is before the settings can be validated. */
final class LoadingLog {
    private LoadingLog() {}

    /** Reads the settings. A failure restores the default logging, which prints the held messages, because they may explain it. */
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
        // Opening a file or a pipe now would affect a start that is then refused.
        if (action == Action.HELP || !value(LogSettings.LOG_OUTPUTS, given).matches("default|stderr|systemd/journal")) {
            ProcessLogging.holdUntilApplied();
            return;
        }
        try {
            ProcessLogging.apply(
                    value(LogSettings.LOG_LEVEL, given),
                    LogSettings.overrides(value(LogSettings.LOG_LEVEL_OVERRIDES, given)),
                    value(LogSettings.LOG_FORMAT, given).equals("json"),
                    "default");
        } catch (IllegalArgumentException invalid) {
            // It is reported with the other invalid settings.
        }
    }

    private static String value(ConfigKey<String> key, Map<String, Given> given) {
        Given value = given.get(key.name());
        return value == null ? key.defaultValue().orElseThrow() : key.parse(value.text());
    }
}
