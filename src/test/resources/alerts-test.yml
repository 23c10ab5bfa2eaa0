# For `promtool test rules`; AlertsTest runs it.
rule_files: [../../../server-config/monitoring/alerts.yml]
tests:
  - name: a join that stalls after twenty minutes
    interval: 1m
    input_series:
      - series: parley_ready{instance="n1"}
        values: 0x30
      - series: parley_behind_writes{instance="n1"}
        values: 900000-10000x20 700000x9
    alert_rule_test:
      - {eval_time: 20m, alertname: ParleyNotReady, exp_alerts: []}
      - eval_time: 26m
        alertname: ParleyNotReady
        exp_alerts:
          - exp_labels: {severity: page, instance: n1}
            exp_annotations: {summary: "n1 is not ready. GET /status says why."}

  - name: keys that pile up at one node, and lanes at another
    interval: 1m
    input_series:
      - series: parley_max_keys{instance="n1"}
        values: 1000x40
      - series: parley_used_keys{instance="n1"}
        values: 700+10x30
      - series: parley_max_keys{instance="n2"}
        values: 1000x40
      - series: parley_used_lanes{instance="n2"}
        values: 700+10x30
    alert_rule_test:
      - {eval_time: 20m, alertname: ParleyKeysFullSoon, exp_alerts: []}
      - eval_time: 22m
        alertname: ParleyKeysFullSoon
        exp_alerts:
          - exp_labels: {severity: ticket, instance: n1}
            exp_annotations: {summary: "n1 has used 80 % of parley.max-keys. Beyond it writes with a new key or lane get 507."}
          - exp_labels: {severity: ticket, instance: n2}
            exp_annotations: {summary: "n2 has used 80 % of parley.max-keys. Beyond it writes with a new key or lane get 507."}

  - name: a running node
    interval: 1m
    input_series:
      - series: parley_gossip_incarnations_total{instance="n1"}
        values: 0x29 1x30
      - series: parley_gossip_rounds_total{instance="n1"}
        values: 0+60x60
    alert_rule_test:
      - {eval_time: 29m, alertname: ParleyNewIncarnation, exp_alerts: []}
      - eval_time: 30m
        alertname: ParleyNewIncarnation
        exp_alerts: &fires
          - exp_labels: {severity: ticket, instance: n1}
            exp_annotations: {summary: "The database of n1 had lost writes, or was restored."}
      - {eval_time: 39m, alertname: ParleyNewIncarnation, exp_alerts: *fires}
      - {eval_time: 41m, alertname: ParleyNewIncarnation, exp_alerts: []}

  - name: a start after an hour
    interval: 1m
    input_series:
      - series: parley_gossip_incarnations_total{instance="n1"}
        values: 0x28 stale _x60 1x30
      - series: parley_gossip_rounds_total{instance="n1"}
        values: 0+60x28 stale _x60 0+60x30
    alert_rule_test:
      - {eval_time: 89m, alertname: ParleyNewIncarnation, exp_alerts: []}
      - {eval_time: 90m, alertname: ParleyNewIncarnation, exp_alerts: *fires}
      - {eval_time: 99m, alertname: ParleyNewIncarnation, exp_alerts: *fires}
      - {eval_time: 101m, alertname: ParleyNewIncarnation, exp_alerts: []}

  - name: a start after two days
    interval: 1m
    input_series:
      - series: parley_gossip_incarnations_total{instance="n1"}
        values: 0x28 stale _x2880 1x30
      - series: parley_gossip_rounds_total{instance="n1"}
        values: 0+60x28 stale _x2880 0+60x30
    alert_rule_test:
      - {eval_time: 2910m, alertname: ParleyNewIncarnation, exp_alerts: *fires}
      - {eval_time: 2921m, alertname: ParleyNewIncarnation, exp_alerts: []}

  - name: a quick restart that finds its redo log damaged again
    interval: 1m
    input_series:
      - series: parley_gossip_incarnations_total{instance="n1"}
        values: 1x60
      - series: parley_gossip_rounds_total{instance="n1"}
        values: 0+60x29 0+60x30
    alert_rule_test:
      - {eval_time: 29m, alertname: ParleyNewIncarnation, exp_alerts: []}
      - {eval_time: 30m, alertname: ParleyNewIncarnation, exp_alerts: *fires}
      - {eval_time: 39m, alertname: ParleyNewIncarnation, exp_alerts: *fires}
      - {eval_time: 41m, alertname: ParleyNewIncarnation, exp_alerts: []}

  - name: a second loss, after an hour
    interval: 1m
    input_series:
      - series: parley_gossip_incarnations_total{instance="n1"}
        values: 1x28 stale _x60 1x30
      - series: parley_gossip_rounds_total{instance="n1"}
        values: 0+60x28 stale _x60 0+60x30
    alert_rule_test:
      - {eval_time: 28m, alertname: ParleyNewIncarnation, exp_alerts: []}
      - {eval_time: 90m, alertname: ParleyNewIncarnation, exp_alerts: *fires}
      - {eval_time: 101m, alertname: ParleyNewIncarnation, exp_alerts: []}

  - name: a new node
    interval: 1m
    input_series:
      - series: parley_gossip_incarnations_total{instance="n1"}
        values: _x30 0x30
      - series: parley_gossip_rounds_total{instance="n1"}
        values: _x30 0+60x30
    alert_rule_test:
      - {eval_time: 30m, alertname: ParleyNewIncarnation, exp_alerts: []}
      - {eval_time: 35m, alertname: ParleyNewIncarnation, exp_alerts: []}
      - {eval_time: 45m, alertname: ParleyNewIncarnation, exp_alerts: []}

  - name: a clean restart long after a loss
    interval: 1m
    input_series:
      - series: parley_gossip_incarnations_total{instance="n1"}
        values: 1x28 stale _x60 0x30
      - series: parley_gossip_rounds_total{instance="n1"}
        values: 0+60x28 stale _x60 0+60x30
    alert_rule_test:
      - {eval_time: 90m, alertname: ParleyNewIncarnation, exp_alerts: []}
      - {eval_time: 95m, alertname: ParleyNewIncarnation, exp_alerts: []}

  - name: missed scrapes long after a loss
    interval: 1m
    input_series:
      - series: parley_gossip_incarnations_total{instance="n1"}
        values: 1x28 stale _x60 1x30
      - series: parley_gossip_rounds_total{instance="n1"}
        values: 0+60x28 stale _x60 5400+60x30
    alert_rule_test:
      - {eval_time: 90m, alertname: ParleyNewIncarnation, exp_alerts: []}
      - {eval_time: 95m, alertname: ParleyNewIncarnation, exp_alerts: []}

  - name: a group that lags, one that lags briefly, and one that lags only at a node that is cut off
    interval: 1m
    input_series:
      - {series: 'parley_group_lag_seconds{instance="n1",group="billing"}', values: 0+60x15 0x5}
      - {series: 'parley_group_lag_seconds{instance="n2",group="billing"}', values: 0+60x15 0x5}
      - {series: 'parley_group_lag_seconds{instance="n1",group="rewound"}', values: 0x8 86400x3 0x8}
      - {series: 'parley_group_lag_seconds{instance="n1",group="mail"}', values: 2x20}
      - {series: 'parley_group_lag_seconds{instance="n2",group="mail"}', values: 0+60x20}
      - {series: 'parley_group_lag_seconds{instance="n1",group="link.hq"}', values: 86400x20}
    alert_rule_test:
      - {eval_time: 10m, alertname: ParleyGroupLag, exp_alerts: []}
      - eval_time: 11m
        alertname: ParleyGroupLag
        exp_alerts:
          - exp_labels: {severity: ticket, group: billing}
            exp_annotations: {summary: "Group billing lags by 11m 0s."}
      - {eval_time: 16m, alertname: ParleyGroupLag, exp_alerts: []}

  - name: entries that are parked and then replayed
    interval: 1m
    input_series:
      - {series: 'parley_group_parked{instance="n1",group="billing"}', values: 0x4 3x4 0x4}
      - {series: 'parley_group_parked{instance="n2",group="billing"}', values: 0x4 2x4 0x4}
    alert_rule_test:
      - {eval_time: 4m, alertname: ParleyGroupParked, exp_alerts: []}
      - eval_time: 6m
        alertname: ParleyGroupParked
        exp_alerts:
          - exp_labels: {severity: ticket, group: billing}
            exp_annotations: {summary: "Group billing has 3 parked entries. Replay or discard them."}
      - {eval_time: 10m, alertname: ParleyGroupParked, exp_alerts: []}

  - name: new and old evidence, and lasting and brief failures of signing and witnesses
    interval: 1m
    input_series:
      - {series: 'parley_tlog_evidence{instance="n1"}', values: 0x4 1x70}
      - {series: 'parley_tlog_evidence{instance="n2"}', values: 2x75}
      - {series: 'parley_tlog_failure{instance="n1"}', values: 1x20}
      - {series: 'parley_tlog_failure{instance="n2"}', values: 0x17 1x2}
      - {series: 'parley_tlog_witnesses_failing{instance="n1"}', values: 1x20}
      - {series: 'parley_tlog_witnesses_failing{instance="n2"}', values: 0x10 1x9}
    alert_rule_test:
      - eval_time: 5m
        alertname: ParleyEvidence
        exp_alerts:
          - exp_labels: {severity: page, instance: n1}
            exp_annotations: {summary: "n1 has found entries that contradict a signed head. GET /tlog/evidence has the proof."}
      - eval_time: 20m
        alertname: ParleySigning
        exp_alerts:
          - exp_labels: {severity: ticket, instance: n1}
            exp_annotations: {summary: "Signing fails at n1, so receipts are delayed. GET /status says why."}
      - eval_time: 20m
        alertname: ParleyWitness
        exp_alerts:
          - exp_labels: {severity: ticket, instance: n1}
            exp_annotations: {summary: "An outside witness does not cosign for n1. GET /tlog/keys says why."}
      - {eval_time: 70m, alertname: ParleyEvidence, exp_alerts: []}

  - name: retention waits for a peer, and the cut for a stream
    interval: 1m
    input_series:
      - series: parley_retention_holds{instance="n1",kind="peer"}
        values: 1x1450 0
      - series: parley_retention_holds{instance="n1",kind="stream"}
        values: 1x1451
    alert_rule_test:
      - {eval_time: 1439m, alertname: ParleyRetentionHeld, exp_alerts: []}
      - eval_time: 1440m
        alertname: ParleyRetentionHeld
        exp_alerts:
          - exp_labels: {severity: ticket, instance: n1, kind: peer}
            exp_annotations: {summary: "Retention at n1 has been held up for over a day (peer). GET /retention says by whom."}
      - {eval_time: 1451m, alertname: ParleyRetentionHeld, exp_alerts: []}

  - name: an erasure becomes overdue, and is finished
    interval: 1m
    input_series:
      - {series: 'parley_erasure_overdue{instance="n1"}', values: 0 1 0}
    alert_rule_test:
      - {eval_time: 0m, alertname: ParleyErasureOverdue, exp_alerts: []}
      - eval_time: 1m
        alertname: ParleyErasureOverdue
        exp_alerts:
          - exp_labels: {severity: ticket, instance: n1}
            exp_annotations: {summary: "An erasure is overdue. GET /status at n1 says who holds it up."}
      - {eval_time: 2m, alertname: ParleyErasureOverdue, exp_alerts: []}

  - name: the archive fails or is slow, for long or briefly
    interval: 1m
    input_series:
      - {series: 'parley_archive_failure{instance="n1"}', values: 1x20 0}
      - {series: 'parley_archive_failure{instance="n2"}', values: 0x17 1x3}
      - {series: 'parley_archive_slow{instance="n3"}', values: 1x20}
      - {series: 'parley_archive_slow{instance="n4"}', values: 0x10 1x9}
    alert_rule_test:
      - eval_time: 20m
        alertname: ParleyArchiveFailing
        exp_alerts:
          - exp_labels: {severity: ticket, instance: n1}
            exp_annotations: {summary: "The archive is failing at n1. GET /status says why."}
      - eval_time: 20m
        alertname: ParleyArchiveSlow
        exp_alerts:
          - exp_labels: {severity: ticket, instance: n3}
            exp_annotations: {summary: "The archive is slow at n3. GET /status says why."}
      - {eval_time: 21m, alertname: ParleyArchiveFailing, exp_alerts: []}

  - name: a view fails, for long or briefly
    interval: 1m
    input_series:
      - {series: 'parley_views_failing{instance="n1"}', values: 1x10 0}
      - {series: 'parley_views_failing{instance="n2"}', values: 0x7 1x2 0}
    alert_rule_test:
      - eval_time: 10m
        alertname: ParleyViewFailing
        exp_alerts:
          - exp_labels: {severity: ticket, instance: n1}
            exp_annotations: {summary: "A view cannot follow the log at n1. GET /views says why."}
      - {eval_time: 11m, alertname: ParleyViewFailing, exp_alerts: []}

  - name: a period is overdue, for long or briefly
    interval: 1m
    input_series:
      - {series: 'parley_periods_overdue{instance="n1"}', values: 1x20 0}
      - {series: 'parley_periods_overdue{instance="n2"}', values: 0x9 1x10 0}
    alert_rule_test:
      - eval_time: 20m
        alertname: ParleyPeriodOverdue
        exp_alerts:
          - exp_labels: {severity: ticket, instance: n1}
            exp_annotations: {summary: "A statement is overdue at n1. GET /status says which."}
      - {eval_time: 21m, alertname: ParleyPeriodOverdue, exp_alerts: []}

  - name: a conflict stays open, or is settled at once
    interval: 1m
    input_series:
      - {series: 'parley_definition_conflicts{instance="n1"}', values: 1x10 0}
      - {series: 'parley_definition_conflicts{instance="n2"}', values: 0x7 1x2 0}
    alert_rule_test:
      - eval_time: 10m
        alertname: ParleyDefinitionConflict
        exp_alerts:
          - exp_labels: {severity: ticket, instance: n1}
            exp_annotations: {summary: "A concurrent change of a definition or user is lost at n1. GET /status says which."}
      - {eval_time: 11m, alertname: ParleyDefinitionConflict, exp_alerts: []}

  - name: a threshold is not checked, for long or briefly
    interval: 1m
    input_series:
      - {series: 'parley_thresholds_unchecked{instance="n1"}', values: 1x20 0}
      - {series: 'parley_thresholds_unchecked{instance="n2"}', values: 0x9 1x10 0}
    alert_rule_test:
      - eval_time: 20m
        alertname: ParleyThresholdUnchecked
        exp_alerts:
          - exp_labels: {severity: ticket, instance: n1}
            exp_annotations: {summary: "A threshold is not checked at n1. GET /status says why."}
      - {eval_time: 21m, alertname: ParleyThresholdUnchecked, exp_alerts: []}

  - name: a sink fails, for long or briefly
    interval: 1m
    input_series:
      - {series: 'parley_sinks_failing{instance="n1"}', values: 1x10 0}
      - {series: 'parley_sinks_failing{instance="n2"}', values: 0x7 1x2 0}
    alert_rule_test:
      - eval_time: 10m
        alertname: ParleySinkFailing
        exp_alerts:
          - exp_labels: {severity: ticket, instance: n1}
            exp_annotations: {summary: "A sink cannot deliver or erase. GET /sinks at n1 says why."}
      - {eval_time: 11m, alertname: ParleySinkFailing, exp_alerts: []}

  - name: a sink lags, another is paused, and a third lags only at a node that is cut off
    interval: 1m
    input_series:
      - {series: 'parley_sink_lag_seconds{instance="n1",sink="hook"}', values: 0+60x15 0x5}
      - {series: 'parley_sink_paused{instance="n1",sink="hook"}', values: 0x20}
      - {series: 'parley_sink_lag_seconds{instance="n1",sink="paused"}', values: 0+60x20}
      - {series: 'parley_sink_paused{instance="n1",sink="paused"}', values: 1x20}
      - {series: 'parley_sink_lag_seconds{instance="n1",sink="dwh"}', values: 2x20}
      - {series: 'parley_sink_lag_seconds{instance="n2",sink="dwh"}', values: 0+60x20}
    alert_rule_test:
      - {eval_time: 10m, alertname: ParleySinkLag, exp_alerts: []}
      - eval_time: 11m
        alertname: ParleySinkLag
        exp_alerts:
          - exp_labels: {severity: ticket, sink: hook}
            exp_annotations: {summary: "Sink hook lags by 11m 0s."}
      - {eval_time: 16m, alertname: ParleySinkLag, exp_alerts: []}

  - name: a sink parks entries, which are then replayed
    interval: 1m
    input_series:
      - {series: 'parley_sink_parked{instance="n1",sink="hook"}', values: 0x4 3x4 0x4}
      - {series: 'parley_sink_parked{instance="n2",sink="hook"}', values: 0x4 2x4 0x4}
    alert_rule_test:
      - {eval_time: 4m, alertname: ParleySinkParked, exp_alerts: []}
      - eval_time: 6m
        alertname: ParleySinkParked
        exp_alerts:
          - exp_labels: {severity: ticket, sink: hook}
            exp_annotations: {summary: "Sink hook has 3 parked entries. Replay or discard them."}
      - {eval_time: 10m, alertname: ParleySinkParked, exp_alerts: []}

  - name: a sink's overrun counts for a day
    interval: 5m
    input_series:
      - {series: 'parley_sink_overrun_timestamp_seconds{instance="n1",sink="hook"}', values: 0 0 600x300}
      - {series: 'parley_sink_overrun_timestamp_seconds{instance="n1",sink="dwh"}', values: 0x302}
    alert_rule_test:
      - {eval_time: 5m, alertname: ParleySinkOverrun, exp_alerts: []}
      - eval_time: 24h5m
        alertname: ParleySinkOverrun
        exp_alerts:
          - exp_labels: {severity: ticket, sink: hook}
            exp_annotations: {summary: "Entries expired or were lost before sink hook delivered them."}
      - {eval_time: 24h10m, alertname: ParleySinkOverrun, exp_alerts: []}

  - name: a table is unverified until its repair
    interval: 1m
    input_series:
      - {series: 'parley_sink_unverified{instance="n1",sink="dwh"}', values: 0x4 1x4 0x4}
      - {series: 'parley_sink_unverified{instance="n2",sink="dwh"}', values: 0x4 1x4 0x4}
    alert_rule_test:
      - {eval_time: 4m, alertname: ParleyTableUnverified, exp_alerts: []}
      - eval_time: 6m
        alertname: ParleyTableUnverified
        exp_alerts:
          - exp_labels: {severity: ticket, sink: dwh}
            exp_annotations: {summary: "The table of sink dwh may be wrong. GET /sinks/dwh says how to repair it."}
      - {eval_time: 10m, alertname: ParleyTableUnverified, exp_alerts: []}

  - name: a site fails for long, and another briefly
    interval: 1m
    input_series:
      - {series: 'parley_site_failing{instance="n1",site="berlin"}', values: 1x10 0}
      - {series: 'parley_site_failing{instance="n2",site="berlin"}', values: 1x10 0}
      - {series: 'parley_site_failing{instance="n1",site="paris"}', values: 0x7 1x2 0}
    alert_rule_test:
      - {eval_time: 4m, alertname: ParleySiteFailing, exp_alerts: []}
      - eval_time: 10m
        alertname: ParleySiteFailing
        exp_alerts:
          - exp_labels: {severity: ticket, site: berlin}
            exp_annotations: {summary: "Site berlin is failing or forked. GET /sites/berlin says why."}
      - {eval_time: 11m, alertname: ParleySiteFailing, exp_alerts: []}

  - name: a site is silent, another is heard at one node, and a third was never heard
    interval: 5m
    input_series:
      - {series: 'parley_site_last_contact_timestamp_seconds{instance="n1",site="berlin"}', values: 300x294 88500}
      - {series: 'parley_site_last_contact_timestamp_seconds{instance="n1",site="paris"}', values: 300x295}
      - {series: 'parley_site_last_contact_timestamp_seconds{instance="n2",site="paris"}', values: 0+300x295}
      - {series: 'parley_site_last_contact_timestamp_seconds{instance="n1",site="rome"}', values: 0x295}
    alert_rule_test:
      - {eval_time: 24h, alertname: ParleySiteSilent, exp_alerts: []}
      - eval_time: 24h10m
        alertname: ParleySiteSilent
        exp_alerts:
          - exp_labels: {severity: ticket, site: berlin}
            exp_annotations: {summary: "Site berlin has been silent for over a day."}
      - {eval_time: 24h35m, alertname: ParleySiteSilent, exp_alerts: []}

  - name: a site's gap counts for a day
    interval: 5m
    input_series:
      - {series: 'parley_site_gap_timestamp_seconds{instance="n1",site="berlin"}', values: 0 0 600x300}
      - {series: 'parley_site_gap_timestamp_seconds{instance="n1",site="paris"}', values: 0x302}
    alert_rule_test:
      - {eval_time: 5m, alertname: ParleySiteGap, exp_alerts: []}
      - eval_time: 24h5m
        alertname: ParleySiteGap
        exp_alerts:
          - exp_labels: {severity: ticket, site: berlin}
            exp_annotations: {summary: "Entries from or for site berlin expired or were lost before they were sent."}
      - {eval_time: 24h10m, alertname: ParleySiteGap, exp_alerts: []}

  - name: a site confirms an erasure after a day, and another in time
    interval: 5m
    input_series:
      - {series: 'parley_site_unconfirmed_erasures{instance="n1",site="berlin"}', values: 2x290 0}
      - {series: 'parley_site_unconfirmed_erasures{instance="n1",site="paris"}', values: 2x200 0 1x90}
    alert_rule_test:
      - {eval_time: 23h, alertname: ParleySiteErasure, exp_alerts: []}
      - eval_time: 24h5m
        alertname: ParleySiteErasure
        exp_alerts:
          - exp_labels: {severity: ticket, site: berlin}
            exp_annotations: {summary: "Site berlin has had unconfirmed erasures for a day."}
      - {eval_time: 24h15m, alertname: ParleySiteErasure, exp_alerts: []}

  - name: a link fails, for long or briefly
    interval: 1m
    input_series:
      - {series: 'parley_link_failing{instance="berlin"}', values: 1x10 0}
      - {series: 'parley_link_failing{instance="paris"}', values: 0x7 1x2 0}
    alert_rule_test:
      - {eval_time: 4m, alertname: ParleyLinkFailing, exp_alerts: []}
      - eval_time: 10m
        alertname: ParleyLinkFailing
        exp_alerts:
          - exp_labels: {severity: ticket, instance: berlin}
            exp_annotations: {summary: "The link to headquarters is failing or forked. GET /link at berlin says why."}
      - {eval_time: 11m, alertname: ParleyLinkFailing, exp_alerts: []}

  - name: a link lags until it has caught up
    interval: 1m
    input_series:
      - {series: 'parley_link_lag_seconds{instance="berlin"}', values: 0+60x70 0}
      - {series: 'parley_link_lag_seconds{instance="paris"}', values: 2x71}
    alert_rule_test:
      - {eval_time: 65m, alertname: ParleyLinkLag, exp_alerts: []}
      - eval_time: 66m
        alertname: ParleyLinkLag
        exp_alerts:
          - exp_labels: {severity: ticket, instance: berlin}
            exp_annotations: {summary: "Entries at berlin have waited 1h 6m 0s for headquarters."}
      - {eval_time: 71m, alertname: ParleyLinkLag, exp_alerts: []}

  - name: a link's gap counts for a day
    interval: 5m
    input_series:
      - {series: 'parley_link_gap_timestamp_seconds{instance="berlin"}', values: 0 0 600x300}
      - {series: 'parley_link_gap_timestamp_seconds{instance="paris"}', values: 0x302}
    alert_rule_test:
      - {eval_time: 5m, alertname: ParleyLinkGap, exp_alerts: []}
      - eval_time: 24h5m
        alertname: ParleyLinkGap
        exp_alerts:
          - exp_labels: {severity: ticket, instance: berlin}
            exp_annotations: {summary: "Entries expired or were lost before they crossed the link of berlin."}
      - {eval_time: 24h10m, alertname: ParleyLinkGap, exp_alerts: []}

  - name: backups fail and become overdue, until one succeeds
    interval: 1m
    input_series:
      - {series: 'parley_backup_failure{instance="n1"}', values: 1x20 0}
      - {series: 'parley_backup_age_seconds{instance="n1"}', values: 0+60x20 3}
      - {series: 'parley_backup_overdue{instance="n1"}', values: 1x20 0}
      - {series: 'parley_backup_same_disk{instance="n1"}', values: 1x20 0}
    alert_rule_test:
      - eval_time: 1m
        alertname: ParleyBackupFailed
        exp_alerts:
          - exp_labels: {severity: ticket, instance: n1}
            exp_annotations: {summary: "Backups fail at n1. GET /status says why."}
      - {eval_time: 10m, alertname: ParleyBackupBehind, exp_alerts: []}
      - eval_time: 11m
        alertname: ParleyBackupBehind
        exp_alerts:
          - exp_labels: {severity: ticket, instance: n1}
            exp_annotations: {summary: "The continuous backup of n1 is missing or more than five minutes behind."}
      - {eval_time: 14m, alertname: ParleyBackupOverdue, exp_alerts: []}
      - eval_time: 15m
        alertname: ParleyBackupOverdue
        exp_alerts:
          - exp_labels: {severity: ticket, instance: n1}
            exp_annotations: {summary: "n1 has had no backup for two intervals."}
      - {eval_time: 14m, alertname: ParleyBackupOnSameDisk, exp_alerts: []}
      - eval_time: 15m
        alertname: ParleyBackupOnSameDisk
        exp_alerts:
          - exp_labels: {severity: ticket, instance: n1}
            exp_annotations: {summary: "The backup of n1 is on the same disk as its data."}
      - {eval_time: 21m, alertname: ParleyBackupFailed, exp_alerts: []}
