# Alerts for Prometheus. They expect that each node is scraped under the job "parley"; see prometheus.yml beside this file.
# src/docs/guides/operating.md says what to do where the summary does not.
groups:
  - name: parley
    rules:
      - alert: ParleyDown
        expr: up{job="parley"} == 0
        for: 2m
        labels: {severity: page}
        annotations:
          summary: "{{ $labels.instance }} does not answer."

      - alert: ParleyNotReady
        # A node that is catching up needs nobody, as long as it gains on its peers.
        expr: parley_ready == 0 unless (parley_behind_writes > 0 and delta(parley_behind_writes[3m]) < 0)
        for: 2m
        labels: {severity: page}
        annotations:
          summary: "{{ $labels.instance }} is not ready. GET /status says why."

      - alert: ParleyPeerMissing
        expr: parley_peers{state="live"} < scalar(count(up{job="parley"})) - 1
        for: 2m
        labels: {severity: page}
        annotations:
          summary: "{{ $labels.instance }} hears from {{ $value }} others only: a node is down, or the cluster is in two."

      - alert: ParleyCannotWrite
        expr: parley_writer_failure == 1
        for: 30s
        labels: {severity: page}
        annotations:
          summary: "{{ $labels.instance }} can write nothing: the disk is full, or the database away or locked."

      - alert: ParleyFork
        expr: parley_forks > 0
        labels: {severity: page}
        annotations:
          summary: "{{ $labels.instance }} has another history than a peer. Nothing heals that; keep both databases."

      - alert: ParleyWritesWait
        expr: parley_writer_queue > 4000
        for: 1m
        labels: {severity: ticket}
        annotations:
          summary: "{{ $value }} writes wait at {{ $labels.instance }}; beyond 8192 they are refused."

      - alert: ParleySlowDatabase
        expr: rate(parley_commit_seconds_sum[5m]) / rate(parley_commit_seconds_count[5m]) > 0.2
        for: 5m
        labels: {severity: ticket}
        annotations:
          summary: "A commit at {{ $labels.instance }} takes {{ $value | humanizeDuration }}."

      # After a split or a start old entries arrive, and are no fault.
      - alert: ParleySlowConvergence
        expr: rate(parley_convergence_seconds_sum[5m]) / rate(parley_convergence_seconds_count[5m]) > 5
        for: 10m
        labels: {severity: ticket}
        annotations:
          summary: "Entries reach {{ $labels.instance }} after {{ $value | humanizeDuration }}."

      - alert: ParleyClock
        expr: abs(parley_clock_offset_seconds) > 1
        for: 1m
        labels: {severity: ticket}
        annotations:
          summary: "The clock of {{ $labels.instance }} is {{ $value }} s off. Look at its NTP."

      # The count usually rises before a restarted node is first scraped, which increase() misses. So any count fires, unless the same
      # process had it ten minutes ago. Fewer rounds than then mean another process.
      - alert: ParleyNewIncarnation
        expr: |
          parley_gossip_incarnations_total > 0 unless (
            parley_gossip_incarnations_total == last_over_time(parley_gossip_incarnations_total[1d] offset 10m)
            unless parley_gossip_rounds_total < last_over_time(parley_gossip_rounds_total[1d] offset 10m)
          ) or increase(parley_gossip_incarnations_total[10m]) > 0
        labels: {severity: ticket}
        annotations:
          summary: "The database of {{ $labels.instance }} had lost writes, or was restored."

      - alert: ParleyVersionsDiffer
        expr: parley_peers_incompatible > 0
        for: 1m
        labels: {severity: ticket}
        annotations:
          summary: "{{ $labels.instance }} exchanges nothing with {{ $value }} members, which speak another protocol version. Finish the upgrade."

      - alert: ParleyStranger
        expr: delta(parley_connections_refused[10m]) > 0
        labels: {severity: ticket}
        annotations:
          summary: "Somebody reaches the member port of {{ $labels.instance }} without the secret of today."

      - alert: ParleyNodeThatLies
        expr: increase(parley_messages_dropped_total{reason=~"unknown_sender|sender_mismatch|unproved|forbidden|malformed|invalid|ignored"}[10m]) > 0
        labels: {severity: page}
        annotations:
          summary: "A member that has the secret does what no node does ({{ $labels.reason }}). See src/docs/guides/security.md."

      - alert: ParleyStatesMissing
        expr: parley_transfer_states_missing > 0
        for: 30m
        labels: {severity: ticket}
        annotations:
          summary: "{{ $value }} states of checkpoints are not whole at {{ $labels.instance }}."

      - alert: ParleyDamage
        expr: increase(parley_checkpoint_failed_verifications_total[10m]) > 0 or increase(parley_transfer_healed_total[10m]) > 0 or increase(parley_store_repaired_total[10m]) > 0
        labels: {severity: ticket}
        annotations:
          summary: "Something that {{ $labels.instance }} stored is damaged: look at its disk and memory."

      - alert: ParleyDamageUnrepaired
        expr: parley_store_damaged > 0
        for: 2m
        labels: {severity: page}
        annotations:
          summary: "The database of {{ $labels.instance }} has {{ $value }} damaged rows that no peer has repaired; see src/docs/guides/damage.md."

      - alert: ParleyDatabaseWarning
        expr: parley_database_warnings > 0
        labels: {severity: ticket}
        annotations:
          summary: "The database of {{ $labels.instance }} has lost commits or is set up unsafely. GET /status says which."

      # Evidence is kept for good, so only its growth counts.
      - alert: ParleyEvidence
        expr: parley_tlog_evidence > min_over_time(parley_tlog_evidence[1h])
        labels: {severity: page}
        annotations:
          summary: "{{ $labels.instance }} has found entries that contradict a signed head. GET /tlog/evidence has the proof."

      - alert: ParleySigning
        expr: parley_tlog_failure > 0
        for: 5m
        labels: {severity: ticket}
        annotations:
          summary: "Signing fails at {{ $labels.instance }}, so receipts are delayed. GET /status says why."

      - alert: ParleyWitness
        expr: parley_tlog_witnesses_failing > 0
        for: 15m
        labels: {severity: ticket}
        annotations:
          summary: "An outside witness does not cosign for {{ $labels.instance }}. GET /tlog/keys says why."

      - alert: ParleyFullSoon
        expr: parley_used_bytes > 0.8 * parley_max_bytes or parley_used_names > 0.8 * parley_max_names or parley_log_streams > 0.8 * parley_max_log_streams
        for: 10m
        labels: {severity: ticket}
        annotations:
          summary: "{{ $labels.instance }} has used 80 % of parley.max-bytes, parley.max-names or parley.max-log-streams. Beyond it new writes get 507."

      - alert: ParleyKeysFullSoon
        expr: parley_used_keys > 0.8 * parley_max_keys or parley_used_lanes > 0.8 * parley_max_keys
        for: 10m
        labels: {severity: ticket}
        annotations:
          summary: "{{ $labels.instance }} has used 80 % of parley.max-keys. Beyond it writes with a new key or lane get 507."

      # Every node reports every group. A node that is cut off has old cursors, so the least lag counts.
      # A site's group stays behind by parley.link.margin.
      - alert: ParleyGroupLag
        expr: min by (group) (parley_group_lag_seconds{group!="link.hq"}) > 300
        for: 5m
        labels: {severity: ticket}
        annotations:
          summary: "Group {{ $labels.group }} lags by {{ $value | humanizeDuration }}."

      - alert: ParleyGroupParked
        expr: max by (group) (parley_group_parked) > 0
        for: 1m
        labels: {severity: ticket}
        annotations:
          summary: "Group {{ $labels.group }} has {{ $value }} parked entries. Replay or discard them."

      - alert: ParleyGroupOverrun
        expr: min by (group) (parley_group_overrun) > 0
        labels: {severity: ticket}
        annotations:
          summary: "Entries expired before group {{ $labels.group }} handled them."

      # The other kinds keep only headers, and are normal.
      - alert: ParleyRetentionHeld
        expr: parley_retention_holds{kind=~"peer|group|state|parked"} > 0
        for: 1d
        labels: {severity: ticket}
        annotations:
          summary: "Retention at {{ $labels.instance }} has been held up for over a day ({{ $labels.kind }}). GET /retention says by whom."

      - alert: ParleyBodiesMissing
        expr: parley_retention_missing_bodies > 0
        for: 10m
        labels: {severity: ticket}
        annotations:
          summary: "Feeds at {{ $labels.instance }} wait for bodies that no peer has delivered."

      - alert: ParleyErasureOverdue
        expr: parley_erasure_overdue > 0
        labels: {severity: ticket}
        annotations:
          summary: "An erasure is overdue. GET /status at {{ $labels.instance }} says who holds it up."

      - alert: ParleyArchiveFailing
        expr: parley_archive_failure > 0
        for: 5m
        labels: {severity: ticket}
        annotations:
          summary: "The archive is failing at {{ $labels.instance }}. GET /status says why."

      - alert: ParleyArchiveSlow
        expr: parley_archive_slow > 0
        for: 15m
        labels: {severity: ticket}
        annotations:
          summary: "The archive is slow at {{ $labels.instance }}. GET /status says why."

      - alert: ParleyViewFailing
        expr: parley_views_failing > 0
        for: 5m
        labels: {severity: ticket}
        annotations:
          summary: "A view cannot follow the log at {{ $labels.instance }}. GET /views says why."

      - alert: ParleyPeriodOverdue
        expr: parley_periods_overdue > 0
        for: 15m
        labels: {severity: ticket}
        annotations:
          summary: "A statement is overdue at {{ $labels.instance }}. GET /status says which."

      - alert: ParleyDefinitionConflict
        expr: parley_definition_conflicts > 0
        for: 5m
        labels: {severity: ticket}
        annotations:
          summary: "A concurrent change of a definition or user is lost at {{ $labels.instance }}. GET /status says which."

      - alert: ParleyThresholdUnchecked
        expr: parley_thresholds_unchecked > 0
        for: 15m
        labels: {severity: ticket}
        annotations:
          summary: "A threshold is not checked at {{ $labels.instance }}. GET /status says why."

      - alert: ParleySinkFailing
        expr: parley_sinks_failing > 0
        for: 5m
        labels: {severity: ticket}
        annotations:
          summary: "A sink cannot deliver or erase. GET /sinks at {{ $labels.instance }} says why."

      # A sink's group has no parley_group_ metrics, so the alerts for groups do not repeat these three.
      - alert: ParleySinkLag
        expr: min by (sink) (parley_sink_lag_seconds) > 300 unless on (sink) parley_sink_paused == 1
        for: 5m
        labels: {severity: ticket}
        annotations:
          summary: "Sink {{ $labels.sink }} lags by {{ $value | humanizeDuration }}."

      - alert: ParleySinkParked
        expr: max by (sink) (parley_sink_parked) > 0
        for: 1m
        labels: {severity: ticket}
        annotations:
          summary: "Sink {{ $labels.sink }} has {{ $value }} parked entries. Replay or discard them."

      - alert: ParleySinkOverrun
        expr: time() - max by (sink) (parley_sink_overrun_timestamp_seconds > 0) < 86400
        labels: {severity: ticket}
        annotations:
          summary: "Entries expired or were lost before sink {{ $labels.sink }} delivered them."

      - alert: ParleyTableUnverified
        expr: max by (sink) (parley_sink_unverified) > 0
        for: 1m
        labels: {severity: ticket}
        annotations:
          summary: "The table of sink {{ $labels.sink }} may be wrong. GET /sinks/{{ $labels.sink }} says how to repair it."

      - alert: ParleySiteFailing
        expr: max by (site) (parley_site_failing) > 0
        for: 5m
        labels: {severity: ticket}
        annotations:
          summary: "Site {{ $labels.site }} is failing or forked. GET /sites/{{ $labels.site }} says why."

      - alert: ParleySiteSilent
        expr: time() - max by (site) (parley_site_last_contact_timestamp_seconds > 0) > 86400
        labels: {severity: ticket}
        annotations:
          summary: "Site {{ $labels.site }} has been silent for over a day."

      - alert: ParleySiteGap
        expr: time() - max by (site) (parley_site_gap_timestamp_seconds > 0) < 86400
        labels: {severity: ticket}
        annotations:
          summary: "Entries from or for site {{ $labels.site }} expired or were lost before they were sent."

      - alert: ParleySiteErasure
        expr: max by (site) (parley_site_unconfirmed_erasures) > 0
        for: 1d
        labels: {severity: ticket}
        annotations:
          summary: "Site {{ $labels.site }} has had unconfirmed erasures for a day."

      # The nodes of a site report these three. An offline link is not failing, but it lags.
      - alert: ParleyLinkFailing
        expr: parley_link_failing > 0
        for: 5m
        labels: {severity: ticket}
        annotations:
          summary: "The link to headquarters is failing or forked. GET /link at {{ $labels.instance }} says why."

      - alert: ParleyLinkLag
        expr: parley_link_lag_seconds > 3600
        for: 5m
        labels: {severity: ticket}
        annotations:
          summary: "Entries at {{ $labels.instance }} have waited {{ $value | humanizeDuration }} for headquarters."

      - alert: ParleyLinkGap
        expr: time() - (parley_link_gap_timestamp_seconds > 0) < 86400
        labels: {severity: ticket}
        annotations:
          summary: "Entries expired or were lost before they crossed the link of {{ $labels.instance }}."

      - alert: ParleyCertificate
        expr: parley_https_certificate_warnings > 0
        for: 15m
        labels: {severity: ticket}
        annotations:
          summary: "The HTTPS certificate of {{ $labels.instance }} needs renewal. GET /status says why."

      - alert: ParleyBackupFailed
        expr: parley_backup_failure > 0
        labels: {severity: ticket}
        annotations:
          summary: "Backups fail at {{ $labels.instance }}. GET /status says why."

      - alert: ParleyBackupBehind
        expr: parley_backup_age_seconds > 300 or parley_backup_missing > 0
        for: 5m
        labels: {severity: ticket}
        annotations:
          summary: "The continuous backup of {{ $labels.instance }} is missing or more than five minutes behind."

      - alert: ParleyBackupOverdue
        expr: parley_backup_overdue > 0
        for: 15m
        labels: {severity: ticket}
        annotations:
          summary: "{{ $labels.instance }} has had no backup for two intervals."

      - alert: ParleyBackupOnSameDisk
        expr: parley_backup_same_disk > 0
        for: 15m
        labels: {severity: ticket}
        annotations:
          summary: "The backup of {{ $labels.instance }} is on the same disk as its data."

      # By node_exporter.
      - alert: ParleyDisk
        expr: node_filesystem_avail_bytes{mountpoint=~"/|/var|/var/lib|/var/lib/.*"} / node_filesystem_size_bytes < 0.2
        for: 10m
        labels: {severity: ticket}
        annotations:
          summary: "{{ $labels.mountpoint }} of {{ $labels.instance }} is 80 % full."
