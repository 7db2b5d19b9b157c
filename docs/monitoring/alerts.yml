# Alert rules for what etcd's own rules do not cover. docs/monitoring/README.md says how to use them.
groups:
  - name: kvorum
    rules:
      - alert: KvorumLaneBusy
        # The lanes that client requests pass through. The log's lanes are always busy when several clients write.
        expr: min_over_time(kvorum_lane_depth{lane=~"raft|apply|lease|watch|read-.+"}[5m]) > 0
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: The queue of lane {{ $labels.lane }} on {{ $labels.instance }} has not been empty for 15 minutes.
          description: >-
            Requests are delayed, and are rejected with "too many requests" when the queue is full. Give the member more CPU,
            or reduce the load: smaller ranges and transactions, fewer watchers.

      - alert: KvorumClientMemoryShort
        expr: rate(kvorum_client_memory_refused_total[5m]) > 0.1
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: Member {{ $labels.instance }} is short of memory for client requests and responses.
          description: >-
            Requests are delayed, or rejected with "too many requests". Paginate large ranges with a limit, or increase the
            heap with -Xmx in KVORUM_JAVA_OPTS.

      - alert: KvorumRestarts
        # Other programs export the first series too; only Kvorum exports the second.
        expr: >-
          changes(process_start_time_seconds[1h]) > 2
          and on (job, instance) last_over_time(kvorum_client_memory_limit_bytes[1h])
        labels:
          severity: critical
        annotations:
          summary: '{{ $labels.instance }} has restarted {{ $value }} times within an hour.'
          description: >-
            Check its log and exit status. Status 3 means out of memory: increase the heap. With status 1, look up the last
            message in docs/troubleshooting.md; if it names a damaged file, replace the member.

      - alert: KvorumLogLacksSpace
        expr: kvorum_raft_log_lacks_space == 1
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: The write-ahead log of {{ $labels.instance }} is out of disk space.
          description: >-
            Writes are rejected while this member is the leader. Free space on the disk that holds wal/ (--wal-dir); the
            member then recovers automatically.

      - alert: KvorumDataDiffers
        expr: increase(kvorum_fingerprint_mismatches_total[10m]) > 0 or kvorum_member_diverged == 1
        labels:
          severity: critical
        annotations:
          summary: The member {{ $labels.instance }} and another member have different data.
          description: >-
            Run kvorumctl endpoint status --cluster, and replace the member that differs from the majority, unless
            --auto-rejoin has done so. If there is no majority, keep all data directories until you know which data is correct.

      - alert: KvorumMemberStalled
        expr: kvorum_member_stalled == 1
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: The member {{ $labels.instance }} is not syncing, applying or flushing.
          description: >-
            Its /readyz page names the disk. Free space on it or repair it; the member then recovers automatically. Do not
            restart other members meanwhile.

      - alert: KvorumStateMemoryNearlyFull
        expr: kvorum_state_memory_bytes / kvorum_state_memory_limit_bytes > 0.8
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: Keys, leases and users take over 80% of their memory limit on {{ $labels.instance }}.
          description: >-
            Writes are rejected at the limit (--state-memory-bytes). Set --auto-reclaim, delete keys and compact, or
            restart the members with a larger heap.

      - alert: KvorumHistoryReclaimed
        expr: increase(kvorum_auto_reclaim_compactions_total[1h]) > 0
        labels:
          severity: warning
        annotations:
          summary: The member {{ $labels.instance }} has compacted history early, because space was running out.
          description: >-
            --auto-reclaim keeps writes going, but clients can read less history. The member's log names the limit. Raise
            it, delete keys, or compact more often.

      - alert: KvorumCertificateExpiresSoon
        # Lower the 14 days if your certificates are renewed later than that.
        expr: kvorum_tls_certificate_expiry_seconds - time() < 14 * 86400
        for: 15m
        labels:
          severity: warning
        annotations:
          summary: The {{ $labels.side }} certificate of {{ $labels.instance }} has expired, or expires within 14 days.
          description: >-
            Renew the certificate, and check the intermediate certificates in its file. The member loads the new files
            without a restart.

      - alert: KvorumLogStalls
        expr: kvorum_raft_log_stalled == 1
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: The write-ahead log of {{ $labels.instance }} is stalled.
          description: >-
            Syncs (fsync) do not complete on the disk that holds wal/. Check the disk and the other processes that use it, or
            move the log to a dedicated disk with --wal-dir.

      - alert: KvorumStorageFallsBehind
        # Seconds per second: one flush runs at a time.
        expr: >-
          rate(etcd_disk_backend_commit_duration_seconds_sum[15m]) > 0.8
          and on (job, instance) kvorum_client_memory_limit_bytes
        for: 15m
        labels:
          severity: warning
        annotations:
          summary: The storage of {{ $labels.instance }} is flushing to disk nearly all the time.
          description: >-
            Until it catches up, the write-ahead log grows and a restart takes longer. Use a faster disk for the data
            directory, or move the log to a separate disk with --wal-dir.

      - alert: KvorumWatchersBehind
        expr: etcd_debugging_mvcc_slow_watcher_total > 0 and on (job, instance) kvorum_client_memory_limit_bytes
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: '{{ $value }} watchers on {{ $labels.instance }} have been lagging for 10 minutes.'
          description: >-
            Slow watchers read past events from the storage. Find the clients that do not consume their events fast enough,
            or have them watch fewer keys. They delay each compaction by up to 5 minutes, and are then cancelled.

      - alert: KvorumMemberKeepsFailing
        expr: kvorum_member_recent_replacements >= 2 and on (job, instance) etcd_server_is_leader == 1
        labels:
          severity: warning
        annotations:
          summary: 'A member in the cluster of {{ $labels.instance }} was replaced {{ $value }} times within an hour.'
          description: >-
            The member keeps losing its data, so the leader delays further replacements. The leader's log names the member.
            Check that its data directory is on a persistent volume, and check its disk.

      - alert: KvorumJoinStalled
        expr: kvorum_member_joins_in_progress > 0 and on (job, instance) etcd_server_is_leader == 1
        for: 30m
        labels:
          severity: warning
        annotations:
          summary: A joining or rejoining member in the cluster of {{ $labels.instance }} has been a learner for 30 minutes.
          description: >-
            It does not count towards the quorum until it has caught up. Find it with kvorumctl member list, and read its log.
            Remove it if it is gone for good.

      - alert: KvorumArchiveLag
        # Only the leader writes the archive. Without the second condition, every member would raise the alert.
        expr: kvorum_exporter_lag_seconds{exporter="archive"} > 30 and on (job, instance) etcd_server_is_leader == 1
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: The continuous backup of {{ $labels.instance }} is {{ $value | humanizeDuration }} behind.
          description: >-
            Changes since then are lost if the cluster is destroyed. The member's log says why the exporter "archive" fails.
            Check that the location in --archive is reachable and writable, and has free space.

      - alert: KvorumArchiveRefused
        expr: kvorum_archive_refused == 1 and on (job, instance) etcd_server_is_leader == 1
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: '{{ $labels.instance }} refuses to write to the archive.'
          description: >-
            The archive is not the one that this cluster has written, or it needs a key. The member's log gives the reason and the remedy.
            If the cluster has lost its data, restore it before you override the refusal.

      - alert: KvorumArchiveMissing
        expr: kvorum_archive_missing == 1
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: '{{ $labels.instance }} cannot see the archive.'
          description: >-
            The backup stops when this member becomes the leader. Check that --archive is the same storage on all members, and that
            this member has access to it.

      - alert: KvorumArchiveNotReadBack
        expr: kvorum_archive_read_back_age_seconds > 600 and on (job, instance) etcd_server_is_leader == 1
        for: 1h
        labels:
          severity: critical
        annotations:
          summary: 'The newest state in the archive of {{ $labels.instance }} is not known to be restorable.'
          description: >-
            The leader cannot read the archive back, or cannot repair it with a new base snapshot. The member's log names the error.
            kvorum_archive_restorable_revision is the newest revision that it has read back.

      - alert: KvorumArchiveIncomplete
        expr: kvorum_archive_problems > 0 and on (job, instance) etcd_server_is_leader == 1
        for: 15m
        labels:
          severity: warning
        annotations:
          summary: 'The archive of {{ $labels.instance }} has a gap, a damaged object or several current timelines.'
          description: >-
            Some past states cannot be restored. kvorumutl archive list names them. A gap remains until retention has deleted the data
            before it, so silence this alert for that time once you know the cause.

      - alert: KvorumArchiveMaintenanceFails
        expr: increase(kvorum_archive_maintenance_failures_total[10m]) > 0
        for: 30m
        labels:
          severity: warning
        annotations:
          summary: '{{ $labels.instance }} cannot store base snapshots, merge segments or delete old objects in the archive.'
          description: >-
            The archive grows, and a restore takes longer. The member's log names the error. Check the permissions and the free
            space of the location in --archive, and run kvorumutl archive verify.
