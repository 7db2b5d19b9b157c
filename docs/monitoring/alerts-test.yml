# Tests of alerts.yml: promtool test rules alerts-test.yml
# Each alert fires for the member "ill" and for no other. "well" has less of the same thing, or not for so long; "other" is
# no Kvorum. The series ALERTS is asked, because alert_rule_test wants every description again.
rule_files:
  - alerts.yml

evaluation_interval: 1m

tests:
  - name: lanes
    interval: 1m
    input_series:
      - series: kvorum_lane_depth{instance="ill", lane="apply"}
        values: 3x30
      - series: kvorum_lane_depth{instance="well", lane="apply"}
        values: 900x7 0 900x7 0 900x7 0
      - series: kvorum_lane_depth{instance="well", lane="wal"}
        values: 1x30
    promql_expr_test:
      - expr: ALERTS{alertstate="firing"}
        eval_time: 9m
      - expr: ALERTS{alertstate="firing"}
        eval_time: 20m
        exp_samples:
          - labels: ALERTS{alertname="KvorumLaneBusy", alertstate="firing", severity="warning", instance="ill", lane="apply"}
            value: 1

  - name: memory of clients
    interval: 1m
    input_series:
      - series: kvorum_client_memory_refused_total{instance="ill"}
        values: 0+60x30
      - series: kvorum_client_memory_refused_total{instance="well"}
        values: 0+1x30
    promql_expr_test:
      - expr: ALERTS{alertstate="firing"}
        eval_time: 9m
      - expr: ALERTS{alertstate="firing"}
        eval_time: 20m
        exp_samples:
          - labels: ALERTS{alertname="KvorumClientMemoryShort", alertstate="firing", severity="warning", instance="ill"}
            value: 1

  - name: reclaimed history
    interval: 1m
    input_series:
      - series: kvorum_auto_reclaim_compactions_total{instance="ill"}
        values: 0x10 1x80
      - series: kvorum_auto_reclaim_compactions_total{instance="well"}
        values: 5x90
    promql_expr_test:
      - expr: ALERTS{alertstate="firing"}
        eval_time: 9m
      - expr: ALERTS{alertstate="firing"}
        eval_time: 20m
        exp_samples:
          - labels: ALERTS{alertname="KvorumHistoryReclaimed", alertstate="firing", severity="warning", instance="ill"}
            value: 1
      - expr: ALERTS{alertstate="firing"}
        eval_time: 80m

  - name: restarts
    interval: 1m
    input_series:
      - series: process_start_time_seconds{instance="ill"}
        values: 100x5 _x3 500x5 _x3 1000x5 1500x5
      - series: kvorum_client_memory_limit_bytes{instance="ill"}
        values: 1000x5 _x3 1000x5 _x3 1000x11
      - series: process_start_time_seconds{instance="well"}
        values: 100x10 700x10 1300x10
      - series: kvorum_client_memory_limit_bytes{instance="well"}
        values: 1000x32
      - series: process_start_time_seconds{instance="other"}
        values: 100+60x32
    promql_expr_test:
      - expr: ALERTS{alertstate="firing"}
        eval_time: 18m
      - expr: ALERTS{alertstate="firing"}
        eval_time: 30m
        exp_samples:
          - labels: ALERTS{alertname="KvorumRestarts", alertstate="firing", severity="critical", instance="ill"}
            value: 1

  - name: fingerprints
    interval: 1m
    input_series:
      - series: kvorum_member_diverged{instance="ill"}
        values: 0x4 1x5
      - series: kvorum_fingerprint_mismatches_total{instance="peer"}
        values: 0x4 1x5
      - series: kvorum_fingerprint_mismatches_total{instance="well"}
        values: 0x10
    promql_expr_test:
      - expr: ALERTS{alertstate="firing"}
        eval_time: 4m
      - expr: ALERTS{alertstate="firing"}
        eval_time: 9m
        exp_samples:
          - labels: ALERTS{alertname="KvorumDataDiffers", alertstate="firing", severity="critical", instance="ill"}
            value: 1
          - labels: ALERTS{alertname="KvorumDataDiffers", alertstate="firing", severity="critical", instance="peer"}
            value: 1

  - name: progress and heap
    interval: 1m
    input_series:
      - series: kvorum_member_stalled{instance="ill"}
        values: 0x4 1x5
      - series: kvorum_member_stalled{instance="well"}
        values: 0x8 1
      - series: kvorum_state_memory_bytes{instance="ill"}
        values: 80x4 81x5
      - series: kvorum_state_memory_limit_bytes{instance="ill"}
        values: 100x10
    promql_expr_test:
      - expr: ALERTS{alertstate="firing"}
        eval_time: 4m
      - expr: ALERTS{alertstate="firing"}
        eval_time: 9m
        exp_samples:
          - labels: ALERTS{alertname="KvorumMemberStalled", alertstate="firing", severity="critical", instance="ill"}
            value: 1
          - labels: ALERTS{alertname="KvorumStateMemoryNearlyFull", alertstate="firing", severity="warning", instance="ill"}
            value: 1

  - name: certificates
    interval: 1m
    input_series:
      - series: kvorum_tls_certificate_expiry_seconds{instance="ill"}
        values: 1123200x20 # 13 days
      - series: kvorum_tls_certificate_expiry_seconds{instance="well"}
        values: 1296000x20 # 15 days
    promql_expr_test:
      - expr: ALERTS{alertstate="firing"}
        eval_time: 20m
        exp_samples:
          - labels: ALERTS{alertname="KvorumCertificateExpiresSoon", alertstate="firing", severity="warning", instance="ill"}
            value: 1

  - name: write-ahead log
    interval: 1m
    input_series:
      - series: kvorum_raft_log_lacks_space{instance="ill"}
        values: 0x4 1x5
      - series: kvorum_raft_log_lacks_space{instance="well"}
        values: 0x8 1
      - series: kvorum_raft_log_stalled{instance="ill"}
        values: 0x4 1x5
      - series: kvorum_raft_log_stalled{instance="well"}
        values: 0x8 1
    promql_expr_test:
      - expr: ALERTS{alertstate="firing"}
        eval_time: 4m
      - expr: ALERTS{alertstate="firing"}
        eval_time: 9m
        exp_samples:
          - labels: ALERTS{alertname="KvorumLogLacksSpace", alertstate="firing", severity="critical", instance="ill"}
            value: 1
          - labels: ALERTS{alertname="KvorumLogStalls", alertstate="firing", severity="warning", instance="ill"}
            value: 1

  - name: storage
    interval: 1m
    input_series:
      - series: etcd_disk_backend_commit_duration_seconds_sum{instance="ill"}
        values: 0+57x60
      - series: etcd_disk_backend_commit_duration_seconds_sum{instance="well"}
        values: 0+30x60
      - series: etcd_disk_backend_commit_duration_seconds_sum{instance="other"}
        values: 0+57x60
      - series: kvorum_client_memory_limit_bytes{instance="ill"}
        values: 1000x60
      - series: kvorum_client_memory_limit_bytes{instance="well"}
        values: 1000x60
    promql_expr_test:
      - expr: ALERTS{alertstate="firing"}
        eval_time: 14m
      - expr: ALERTS{alertstate="firing"}
        eval_time: 40m
        exp_samples:
          - labels: ALERTS{alertname="KvorumStorageFallsBehind", alertstate="firing", severity="warning", instance="ill"}
            value: 1

  - name: watchers
    interval: 1m
    input_series:
      - series: etcd_debugging_mvcc_slow_watcher_total{instance="ill"}
        values: 2x30
      - series: etcd_debugging_mvcc_slow_watcher_total{instance="well"}
        values: 5x8 0 5x8 0 5x8
      - series: etcd_debugging_mvcc_slow_watcher_total{instance="other"}
        values: 2x30
      - series: kvorum_client_memory_limit_bytes{instance="ill"}
        values: 1000x30
      - series: kvorum_client_memory_limit_bytes{instance="well"}
        values: 1000x30
    promql_expr_test:
      - expr: ALERTS{alertstate="firing"}
        eval_time: 9m
      - expr: ALERTS{alertstate="firing"}
        eval_time: 20m
        exp_samples:
          - labels: ALERTS{alertname="KvorumWatchersBehind", alertstate="firing", severity="warning", instance="ill"}
            value: 1

  - name: rejoin
    interval: 1m
    input_series:
      - series: kvorum_member_recent_replacements{instance="ill"}
        values: 2x60
      - series: kvorum_member_recent_replacements{instance="follower"}
        values: 2x60
      - series: kvorum_member_recent_replacements{instance="well"}
        values: 1x60
      - series: kvorum_member_joins_in_progress{instance="ill"}
        values: 1x60
      - series: kvorum_member_joins_in_progress{instance="well"}
        values: 0x30 1x29
      - series: etcd_server_is_leader{instance="ill"}
        values: 1x60
      - series: etcd_server_is_leader{instance="follower"}
        values: 0x60
      - series: etcd_server_is_leader{instance="well"}
        values: 1x60
    promql_expr_test:
      - expr: ALERTS{alertstate="firing"}
        eval_time: 35m
        exp_samples:
          - labels: ALERTS{alertname="KvorumMemberKeepsFailing", alertstate="firing", severity="warning", instance="ill"}
            value: 1
          - labels: ALERTS{alertname="KvorumJoinStalled", alertstate="firing", severity="warning", instance="ill"}
            value: 1

  - name: archive
    interval: 1m
    input_series:
      - series: kvorum_exporter_lag_seconds{exporter="archive", instance="ill"}
        values: 0+60x60
      - series: kvorum_exporter_lag_seconds{exporter="archive", instance="follower"}
        values: 0+60x60
      - series: kvorum_exporter_lag_seconds{exporter="archive", instance="well"}
        values: 0.3 45 0.3x58
      - series: etcd_server_is_leader{instance="ill"}
        values: 1x60
      - series: etcd_server_is_leader{instance="follower"}
        values: 0x60
      - series: etcd_server_is_leader{instance="well"}
        values: 1x60
      - series: kvorum_archive_maintenance_failures_total{instance="ill"}
        values: 0+1x60
      - series: kvorum_archive_maintenance_failures_total{instance="well"}
        values: 0x20 1x39
    promql_expr_test:
      - expr: ALERTS{alertstate="firing"}
        eval_time: 2m
        exp_samples:
          - labels: ALERTS{alertname="KvorumArchiveLag", alertstate="firing", severity="critical", exporter="archive", instance="ill"}
            value: 1
      - expr: ALERTS{alertname="KvorumArchiveMaintenanceFails", alertstate="firing"}
        eval_time: 55m
        exp_samples:
          - labels: ALERTS{alertname="KvorumArchiveMaintenanceFails", alertstate="firing", severity="warning", instance="ill"}
            value: 1

  - name: archive integrity
    interval: 1m
    input_series:
      - series: etcd_server_is_leader{instance="ill"}
        values: 1x90
      - series: etcd_server_is_leader{instance="follower"}
        values: 0x90
      - series: etcd_server_is_leader{instance="well"}
        values: 1x90
      - series: kvorum_archive_refused{instance="ill"}
        values: 1x90
      - series: kvorum_archive_refused{instance="follower"}
        values: 1x90
      - series: kvorum_archive_refused{instance="well"}
        values: 0x90
      - series: kvorum_archive_missing{instance="follower"}
        values: 1x90
      - series: kvorum_archive_missing{instance="well"}
        values: 0x90
      - series: kvorum_archive_read_back_age_seconds{instance="ill"}
        values: 0+60x90
      - series: kvorum_archive_read_back_age_seconds{instance="follower"}
        values: 0+60x90
      - series: kvorum_archive_read_back_age_seconds{instance="well"}
        values: 60x90
      - series: kvorum_archive_problems{instance="ill"}
        values: 1x90
      - series: kvorum_archive_problems{instance="follower"}
        values: 1x90
      - series: kvorum_archive_problems{instance="well"}
        values: 0x90
    promql_expr_test:
      - expr: ALERTS{alertstate="firing"}
        eval_time: 80m
        exp_samples:
          - labels: ALERTS{alertname="KvorumArchiveRefused", alertstate="firing", severity="critical", instance="ill"}
            value: 1
          - labels: ALERTS{alertname="KvorumArchiveMissing", alertstate="firing", severity="warning", instance="follower"}
            value: 1
          - labels: ALERTS{alertname="KvorumArchiveNotReadBack", alertstate="firing", severity="critical", instance="ill"}
            value: 1
          - labels: ALERTS{alertname="KvorumArchiveIncomplete", alertstate="firing", severity="warning", instance="ill"}
            value: 1
