package io.kvorum.server.config.setting;

import static io.kvorum.server.config.setting.SettingGroup.LOGGING;

import io.kvorum.spi.config.ConfigKey;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/** Settings of monitoring and logging (section 2.5 of the contract). */
public final class LogSettings {
    private static final List<String> LEVELS = List.of("debug", "info", "warn", "error", "dpanic", "panic", "fatal");
    public static final ConfigKey<String> LOG_LEVEL = ConfigKey.of(
            "log-level",
            String.join("|", LEVELS),
            "info",
            "Minimum level that is logged, in lower or upper case.",
            LogSettings::level);
    public static final ConfigKey<String> LOG_LEVEL_OVERRIDES = ConfigKey.of(
            "log-level-overrides",
            "text",
            "",
            "Levels of single loggers, such as com.example=debug,org.apache.http=warn. A library's debug messages can contain secrets.",
            text -> {
                overrides(text);
                return text;
            });
    public static final ConfigKey<String> LOG_FORMAT = Keys.oneOf(
            "log-format",
            List.of("console", "json"),
            "unknown log format: %s, supported values json, console",
            "Log format: console (human-readable) or json.");
    public static final ConfigKey<String> LOG_OUTPUTS = ConfigKey.text(
            "log-outputs",
            "default",
            "Log destinations, comma-separated: default (stderr), stderr, stdout, or file paths.");
    public static final ConfigKey<String> AUDIT_LOG = ConfigKey.text(
            "audit-log",
            "",
            "Audit log file, with one line per write or login: user, request and result, but no values. Empty disables it.");
    static final ConfigKey<String> LOGGER = Keys.oneOf(
            "logger", List.of("zap", "capnslog"), "unknown logger option \"%s\"", "Logging library of etcd.");
    static final ConfigKey<String> METRICS = Keys.oneOf(
            "metrics",
            List.of("basic", "extensive"),
            "unknown metrics option \"%s\", supported values basic, extensive",
            "Level of detail of metrics; extensive adds latency histograms for each RPC.");

    public static final ConfigKey<Duration> WARNING_APPLY_DURATION = Keys.milliseconds(
            "warning-apply-duration", 100, "Logs a warning when a read, or applying writes, takes longer than this.");
    public static final ConfigKey<Duration> WARNING_UNARY_REQUEST_DURATION = Keys.milliseconds(
            "warning-unary-request-duration",
            300,
            "Logs a warning when a unary request takes longer than this; 0 means the default.");

    public static final ConfigKey<Boolean> ENABLE_DISTRIBUTED_TRACING = ConfigKey.bool(
            "enable-distributed-tracing", false, "Exports a span for each request to an OpenTelemetry collector.");
    public static final ConfigKey<String> DISTRIBUTED_TRACING_ADDRESS = ConfigKey.text(
            "distributed-tracing-address", "localhost:4317", "Host and port of the collector (OTLP over gRPC).");
    public static final ConfigKey<String> DISTRIBUTED_TRACING_SERVICE_NAME =
            ConfigKey.text("distributed-tracing-service-name", "etcd", "Service name in traces.");
    public static final ConfigKey<String> DISTRIBUTED_TRACING_INSTANCE_ID = ConfigKey.text(
            "distributed-tracing-instance-id",
            "",
            "Instance ID of this member in traces; must be unique. Empty omits it.");
    public static final ConfigKey<Long> DISTRIBUTED_TRACING_SAMPLING_RATE = Keys.signed(
                    "distributed-tracing-sampling-rate",
                    0,
                    "Requests sampled per million, among those that arrive without a sampling decision.")
            .withReplacement(rate -> Math.max(rate, 0), "the rate cannot be negative");

    private LogSettings() {}

    private static String level(String text) {
        String level = text.isEmpty() ? "info" : text.toLowerCase(Locale.ROOT);
        if (!LEVELS.contains(level)) {
            throw new IllegalArgumentException(
                    "unknown log level: " + text + ", supported values " + String.join(", ", LEVELS));
        }
        return level;
    }

    /** Parses {@link #LOG_LEVEL_OVERRIDES} into levels by logger name. */
    public static Map<String, String> overrides(String text) {
        Map<String, String> levels = new TreeMap<>();
        for (String entry : text.isBlank() ? new String[0] : text.split(",")) {
            String[] parts = entry.strip().split("\\s*=\\s*", 2);
            if (parts.length < 2
                    || !parts[0].matches("[^\\s*]+")
                    || !parts[1].matches("(?i)trace|debug|info|warn|error|off")) {
                throw new IllegalArgumentException(
                        "\"" + entry + "\" is not LOGGER=LEVEL, with a package or class name and"
                                + " one of trace, debug, info, warn, error and off");
            }
            levels.put(parts[0], parts[1]);
        }
        return levels;
    }

    static List<Setting> all() {
        return List.of(
                Setting.ignored(
                        LOGGING,
                        ConfigKey.bool("enable-pprof", false, "Serves Go's pprof profiling endpoints."),
                        "use Java Flight Recorder"),
                Setting.active(LOGGING, METRICS),
                Setting.always(LOGGING, LOGGER, "Kvorum has only one logger"),
                Setting.active(LOGGING, LOG_LEVEL),
                Setting.active(LOGGING, LOG_LEVEL_OVERRIDES),
                Setting.active(LOGGING, LOG_FORMAT),
                Setting.active(LOGGING, LOG_OUTPUTS),
                Setting.active(LOGGING, AUDIT_LOG),
                Setting.ignored(
                        LOGGING,
                        ConfigKey.bool("enable-log-rotation", false, "Rotates the log file."),
                        "Kvorum does not rotate logs; use logrotate with copytruncate"),
                Setting.ignored(
                        LOGGING,
                        ConfigKey.text(
                                "log-rotation-config-json",
                                "{\"maxsize\": 100, \"maxage\": 0, \"maxbackups\": 0, \"localtime\": false, "
                                        + "\"compress\": false}",
                                "Log rotation options, as JSON."),
                        "Kvorum does not rotate logs"),
                Setting.active(LOGGING, WARNING_APPLY_DURATION),
                Setting.active(LOGGING, WARNING_UNARY_REQUEST_DURATION),
                Setting.active(LOGGING, ENABLE_DISTRIBUTED_TRACING),
                Setting.active(LOGGING, DISTRIBUTED_TRACING_ADDRESS),
                Setting.active(LOGGING, DISTRIBUTED_TRACING_SERVICE_NAME),
                Setting.active(LOGGING, DISTRIBUTED_TRACING_INSTANCE_ID),
                Setting.active(LOGGING, DISTRIBUTED_TRACING_SAMPLING_RATE));
    }
}
