package io.kvorum.server.member;

import io.kvorum.server.config.Configuration;
import io.kvorum.server.config.Release;
import io.kvorum.server.config.setting.FeatureGate;
import io.kvorum.server.config.setting.FeatureGates;
import io.kvorum.server.config.setting.TuningSettings;
import io.kvorum.server.logging.LogOutputs;
import io.kvorum.spi.runtime.Metrics;
import io.kvorum.spi.storage.StorageBackend;

/** What of etcd's metrics only the whole server knows: its Java, its quota and the size of whatever backend it has. */
public final class MemberMetrics {
    private MemberMetrics() {}

    public static void register(Metrics metrics, Configuration configuration, StorageBackend storage) {
        FeatureGates gates = configuration.get(TuningSettings.FEATURE_GATES);
        for (FeatureGate gate : FeatureGate.values()) {
            if (!gate.isInReference()) {
                continue;
            }
            int open = gates.isOpen(gate) ? 1 : 0;
            metrics.gauge(
                    "etcd_server_feature_enabled",
                    "1 if the feature gate is on, 0 otherwise.",
                    () -> open,
                    "name",
                    gate.etcdName(),
                    "stage",
                    gate.stage().name());
        }
        metrics.gauge(
                "kvorum_log_dropped_lines",
                "Log lines that this process has dropped because a log output was blocked or failed.",
                LogOutputs::droppedLines);
        long quota = EngineSettings.quotaBytes(configuration);
        metrics.gauge(
                "etcd_server_go_version",
                "Always 1; the label has the Java version, where etcd reports Go's.",
                () -> 1,
                "server_go_version",
                Release.javaVersion());
        metrics.gauge(
                "kvorum_server_version",
                "Always 1; the label is Kvorum's own version. etcd_server_version has the version of the API.",
                () -> 1,
                "server_version",
                Release.version());
        metrics.gauge(
                "etcd_server_quota_backend_bytes", "Storage size at which the NOSPACE alarm is raised.", () -> quota);
        metrics.gauge(
                "etcd_mvcc_db_total_size_in_bytes",
                "Bytes that the storage occupies, including its free space.",
                () -> Math.max(1, storage.stats().onDisk()));
        metrics.gauge(
                "etcd_mvcc_db_total_size_in_use_in_bytes",
                "Bytes that the storage occupies, without its free space.",
                () -> Math.max(1, storage.stats().inUse()));
    }
}
