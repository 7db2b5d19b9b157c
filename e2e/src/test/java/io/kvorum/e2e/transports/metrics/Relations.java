package io.kvorum.e2e.transports.metrics;

import static java.util.stream.Collectors.toMap;

import io.kvorum.server.config.Release;
import java.util.Map;
import java.util.TreeMap;

/** Where a series of etcd's has another value here, or is missing, and why. All others have the same value. */
final class Relations {
    /** The series is there in the same form; its value is this server's own. */
    private static final Map<String, String> OWN = new TreeMap<>();

    /** There is no such series. */
    private static final Map<String, String> ABSENT = new TreeMap<>();

    /** How much more of a series etcd has after {@link MeasuredConversation}. */
    private static final Map<String, Double> MORE_IN_ETCD = Map.of(
            // It looks a key up to know the revision for the answer to a compaction.
            "etcd_mvcc_range_total", 1.0,
            // The revocation of the lease that expired: what a server asks of itself is measured there, too.
            "etcd_server_request_duration_seconds{success=\"true\",type=\"LeaseRevoke\"}", 1.0);

    static {
        own(
                "a flush makes all changes since the last one durable, and is not needed ten times a second",
                "etcd_disk_backend_commit_duration_seconds",
                "etcd_debugging_snap_save_total_duration_seconds",
                "etcd_snap_fsync_duration_seconds",
                "etcd_snap_db_fsync_duration_seconds",
                "etcd_snap_db_save_total_duration_seconds");
        own(
                "how many entries are synced together depends on the disk",
                "etcd_disk_wal_fsync_duration_seconds",
                "etcd_disk_wal_write_duration_seconds",
                "etcd_disk_wal_write_bytes_total");
        own(
                "another format on the disk, and other bytes in a backup",
                "etcd_mvcc_db_total_size_in_bytes",
                "etcd_mvcc_db_total_size_in_use_in_bytes",
                "etcd_mvcc_db_open_read_transactions",
                "etcd_network_client_grpc_sent_bytes_total");
        own(
                "etcd's library counts the end of a stream, and what a failed call does not answer, as messages",
                "grpc_server_msg_received_total",
                "grpc_server_msg_sent_total");
        own(
                "it has its own log, with its own entries at the start",
                "etcd_server_proposals_applied_total",
                "etcd_server_proposals_committed_total");
        own(
                "what a busy machine makes of it",
                "etcd_server_slow_apply_total",
                "etcd_server_slow_read_indexes_total",
                "etcd_server_read_indexes_failed_total",
                "etcd_server_heartbeat_send_failures_total",
                "etcd_debugging_server_watch_send_loop_control_stream_duration_seconds");
        own("a time or an identity", "etcd_debugging_mvcc_db_compaction_last", "etcd_server_go_version");
        own(
                "the process is another one",
                "os_fd_limit",
                "os_fd_used",
                "process_cpu_seconds_total",
                "process_max_fds",
                "process_network_receive_bytes_total",
                "process_network_transmit_bytes_total",
                "process_open_fds",
                "process_resident_memory_bytes",
                "process_start_time_seconds",
                "process_virtual_memory_bytes",
                "process_virtual_memory_max_bytes",
                "promhttp_metric_handler_requests_total");
        absent(
                "steps of a commit of bbolt",
                "etcd_debugging_disk_backend_commit_rebalance_duration_seconds",
                "etcd_debugging_disk_backend_commit_spill_duration_seconds",
                "etcd_debugging_disk_backend_commit_write_duration_seconds");
        absent("no message is made of a state that is saved", "etcd_debugging_snap_save_marshalling_duration_seconds");
        absent(
                "of etcd's gRPC proxy, which is no part of a server",
                "etcd_grpc_proxy_cache_hits_total",
                "etcd_grpc_proxy_cache_keys_total",
                "etcd_grpc_proxy_cache_misses_total",
                "etcd_grpc_proxy_events_coalescing_total",
                "etcd_grpc_proxy_watchers_coalescing_total");
    }

    private Relations() {}

    private static void own(String why, String... names) {
        for (String name : names) {
            OWN.put(name, why);
        }
    }

    private static void absent(String why, String... names) {
        for (String name : names) {
            ABSENT.put(name, why);
        }
    }

    /** What a series of this name must have here if it has these values in etcd. */
    static Map<String, Double> expected(String name, Map<String, Double> inEtcd) {
        if (name.equals("etcd_server_version")) {
            // Any patch release of etcd 3.7 may be the reference.
            return inEtcd.entrySet().stream()
                    .collect(toMap(
                            series -> series.getKey().replaceFirst("3\\.7\\.\\d+", Release.ETCD_VERSION),
                            Map.Entry::getValue));
        }
        Map<String, Double> here = new TreeMap<>();
        inEtcd.forEach((labels, value) -> here.put(labels, value - MORE_IN_ETCD.getOrDefault(name + labels, 0.0)));
        return here;
    }

    static boolean isAbsent(String name) {
        return ABSENT.containsKey(name);
    }

    static boolean hasOwnValue(String name) {
        return OWN.containsKey(name);
    }
}
