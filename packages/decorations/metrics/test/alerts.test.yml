# Tests for `promtool test rules`. Each one lists all alerts that fire at a time, so it also shows that the other alerts stay silent.
rule_files: [../monitoring/alerts.yml]
tests:
  - name: a majority is lost only if no node of the cluster has one
    interval: 1m
    input_series:
      - { series: 'paxakos_has_majority{job="j",node_id="a"}', values: 1 0x10 }
      - { series: 'paxakos_has_majority{job="j",node_id="b"}', values: 1x4 stale }
      - { series: 'paxakos_has_majority{job="j",node_id="a",cluster_name="other"}', values: 1x11 }
      - { series: 'paxakos_problem{job="j",node_id="a",code="noMajority"}', values: _ 1x10 }
      - { series: 'paxakos_has_leader{job="j",node_id="a"}', values: 1 0x10 }
      - { series: 'paxakos_has_leader{job="j",node_id="b"}', values: 1x4 stale }
    promql_expr_test:
      - expr: &firing count by (alertname, node_id, peer, code, limit, cluster_name) (ALERTS{alertstate="firing"})
        eval_time: 4m
        exp_samples: [{ labels: '{alertname="PaxakosNodeUnhealthy",node_id="a",code="noMajority"}', value: 1 }]
      - { expr: *firing, eval_time: 9m, exp_samples: [{ labels: '{alertname="PaxakosNoMajority"}', value: 1 }] }
    alert_rule_test:
      - alertname: PaxakosNoMajority
        eval_time: 6m
        exp_alerts:
          - exp_labels: { job: j, severity: critical }
            exp_annotations:
              summary: No node of j reaches a majority, so appends fail and locks expire.
              description: Start the missing members, or repair the network.

  - name: different states are one alert, also while the members restart in turn
    interval: 1m
    input_series:
      - { series: 'paxakos_problem{job="j",node_id="a",code="statesDiffer"}', values: 1x4 stale }
      - { series: 'paxakos_problem{job="j",node_id="b",code="statesDiffer"}', values: _x4 1x2 stale }
    promql_expr_test:
      - { expr: *firing, eval_time: 3m, exp_samples: [{ labels: '{alertname="PaxakosStatesDiffer"}', value: 1 }] }
      - { expr: *firing, eval_time: 5m, exp_samples: [{ labels: '{alertname="PaxakosStatesDiffer"}', value: 1 }] }
      - { expr: *firing, eval_time: 9m }

  - name: all nodes fall silent
    interval: 1m
    input_series:
      - { series: 'paxakos_voters{job="j",node_id="a"}', values: 3 stale }
      - { series: 'paxakos_voters{job="j",node_id="b"}', values: 3x4 stale }
    promql_expr_test:
      - { expr: *firing, eval_time: 4m }
      - { expr: *firing, eval_time: 7m, exp_samples: [{ labels: '{alertname="PaxakosClusterSilent"}', value: 1 }] }

  - name: a restart is no alert, but a member that stays down is
    interval: 1m
    input_series:
      - { series: 'paxakos_has_majority{job="j",node_id="a"}', values: 1x15 }
      - { series: 'paxakos_voters{job="j",node_id="a"}', values: 3x15 }
      - { series: 'paxakos_spare_members{job="j",node_id="a"}', values: 1 0 0 1 1 0x10 }
      - { series: 'paxakos_peer_up{job="j",node_id="a",peer="c"}', values: 1 0 0 1 1 0x10 }
      - { series: 'paxakos_problem{job="j",node_id="a",code="memberDown"}', values: _x5 1x10 }
      - { series: 'paxakos_has_majority{job="lone",node_id="a"}', values: 1x15 }
      - { series: 'paxakos_voters{job="lone",node_id="a"}', values: 1x15 }
      - { series: 'paxakos_spare_members{job="lone",node_id="a"}', values: 0x15 }
    promql_expr_test:
      - { expr: *firing, eval_time: 2m }
      - { expr: *firing, eval_time: 9m }
      - expr: *firing
        eval_time: 11m
        exp_samples:
          - { labels: '{alertname="PaxakosMemberDown",peer="c"}', value: 1 }
          - { labels: '{alertname="PaxakosNoSpareMember"}', value: 1 }

  - name: a member that hears all others does not hide that they miss each other
    interval: 1m
    input_series:
      - { series: 'paxakos_voters{job="j",node_id="a"}', values: 3x10 }
      - { series: 'paxakos_has_majority{job="j",node_id="a"}', values: 1x10 }
      - { series: 'paxakos_spare_members{job="j",node_id="a"}', values: 1x10 }
      - { series: 'paxakos_has_majority{job="j",node_id="b"}', values: 1x10 }
      - { series: 'paxakos_spare_members{job="j",node_id="b"}', values: 0x10 }
    promql_expr_test:
      - { expr: *firing, eval_time: 7m, exp_samples: [{ labels: '{alertname="PaxakosNoSpareMember"}', value: 1 }] }

  - name: a rolling restart changes the leader, but only a flapping or missing leader is an alert
    interval: 1m
    input_series:
      - { series: 'paxakos_has_majority{job="j",node_id="a"}', values: 1x40 }
      - { series: 'paxakos_has_leader{job="j",node_id="a"}', values: 1 0 1x25 0x12 }
      - { series: 'paxakos_leader_changes_total{job="j",node_id="a"}', values: 1 2 3 4x17 4+1x19 }
    promql_expr_test:
      - { expr: *firing, eval_time: 1m }
      - { expr: *firing, eval_time: 10m }
      - expr: *firing
        eval_time: 35m
        exp_samples:
          - { labels: '{alertname="PaxakosLeaderFlapping"}', value: 1 }
          - { labels: '{alertname="PaxakosNoLeader"}', value: 1 }

  - name: a is overloaded, and b is only busy
    interval: 1m
    input_series:
      - { series: 'paxakos_lag_rounds{job="j",node_id="a"}', values: 20000x20 }
      - { series: 'paxakos_lag_rounds{job="j",node_id="b"}', values: 500x20 }
      - { series: 'paxakos_sync_duration_seconds_bucket{job="j",node_id="a",le="0.5"}', values: 0+90x20 }
      - { series: 'paxakos_sync_duration_seconds_bucket{job="j",node_id="a",le="1"}', values: 0+100x20 }
      - { series: 'paxakos_sync_duration_seconds_bucket{job="j",node_id="a",le="+Inf"}', values: 0+100x20 }
      - { series: 'paxakos_sync_duration_seconds_bucket{job="j",node_id="b",le="0.5"}', values: 0+999x20 }
      - { series: 'paxakos_sync_duration_seconds_bucket{job="j",node_id="b",le="1"}', values: 0+1000x20 }
      - { series: 'paxakos_sync_duration_seconds_bucket{job="j",node_id="b",le="+Inf"}', values: 0+1000x20 }
      - { series: 'paxakos_append_failures_total{job="j",node_id="a",code="PAXAKOS_OVERLOADED"}', values: 0+5x20 }
      - { series: 'paxakos_append_failures_total{job="j",node_id="b",code="PAXAKOS_OVERLOADED"}', values: 0 9x19 }
      - { series: 'paxakos_append_failures_total{job="j",node_id="b",code="PAXAKOS_LOST"}', values: 0+5x20 }
      - { series: 'paxakos_limit_used{job="j",node_id="a",limit="map_keys"}', values: 81x20 }
      - { series: 'paxakos_limit_max{job="j",node_id="a",limit="map_keys"}', values: 100x20 }
      - { series: 'paxakos_limit_used{job="j",node_id="b",limit="map_keys"}', values: 79x20 }
      - { series: 'paxakos_limit_max{job="j",node_id="b",limit="map_keys"}', values: 100x20 }
    promql_expr_test:
      - { expr: *firing, eval_time: 4m }
      - expr: *firing
        eval_time: 15m
        exp_samples:
          - { labels: '{alertname="PaxakosNodeLagging",node_id="a"}', value: 1 }
          - { labels: '{alertname="PaxakosSlowDisk",node_id="a"}', value: 1 }
          - { labels: '{alertname="PaxakosAppendsFailing",node_id="a",code="PAXAKOS_OVERLOADED"}', value: 1 }
          - { labels: '{alertname="PaxakosLimitNearlyFull",node_id="a",limit="map_keys"}', value: 1 }

  - name: lost locks and missed ticks are alerts for a while, but a new member and a removed schedule are not
    interval: 1m
    input_series:
      - { series: 'paxakos_locks_lost_total{job="j",node_id="a"}', values: 0x9 1x30 }
      - { series: 'paxakos_lock_holders_expired_total{job="j",node_id="b"}', values: 0x9 1x30 }
      - { series: 'paxakos_schedule_missed_ticks{job="j",node_id="a"}', values: 7x3 4x5 5x30 }
      - { series: 'paxakos_schedule_missed_ticks{job="j",node_id="b"}', values: 0x3 4x5 5x30 }
    promql_expr_test:
      - { expr: *firing, eval_time: 8m }
      - expr: *firing
        eval_time: 11m
        exp_samples:
          - { labels: '{alertname="PaxakosLocksLost",node_id="a"}', value: 1 }
          - { labels: '{alertname="PaxakosLockHolderExpired"}', value: 1 }
          - { labels: '{alertname="PaxakosTicksMissed"}', value: 1 }
      - { expr: *firing, eval_time: 30m }

  - name: a schedule that stays overdue and a failed run are alerts, but a slow run and a pause are not
    interval: 1m
    input_series:
      - { series: 'paxakos_problem{job="j",node_id="a",code="runsHanging"}', values: _ 1 stale _x4 1x9 stale }
      - { series: 'paxakos_problem{job="j",node_id="a",code="jobsPaused"}', values: 1x40 }
      - { series: 'paxakos_problem{job="j",node_id="a",code="runsFailing"}', values: _x9 1x9 stale }
    promql_expr_test:
      - { expr: *firing, eval_time: 2m }
      - expr: *firing
        eval_time: 11m
        exp_samples:
          - { labels: '{alertname="PaxakosScheduleOverdue"}', value: 1 }
          - { labels: '{alertname="PaxakosScheduledRunsFailed"}', value: 1 }
      - { expr: *firing, eval_time: 30m }

  - name: a job that has failed for good is an alert until it is gone
    interval: 1m
    input_series:
      - { series: 'paxakos_problem{job="j",node_id="a",code="jobsFailed"}', values: 1x5 stale }
    promql_expr_test:
      - expr: *firing
        eval_time: 3m
        exp_samples:
          - { labels: '{alertname="PaxakosJobsStuck"}', value: 1 }
      - { expr: *firing, eval_time: 10m }

  - name: each problem of health() is exactly one alert
    interval: 1m
    input_series:
      - { series: 'paxakos_problem{job="j",node_id="a",code="snapshotsFailing"}', values: 1x15 }
      - { series: 'paxakos_problem{job="j",node_id="a",code="workOverdue"}', values: 1x15 }
      - { series: 'paxakos_problem{job="k",node_id="a",code="mapsNearlyFull"}', values: 1x15 }
      - { series: 'paxakos_problem{job="j",node_id="a",code="clockWrong"}', values: 1x15 }
      - { series: 'paxakos_problem{job="j",node_id="b",code="mapsNearlyFull"}', values: 1x15 }
      - { series: 'paxakos_limit_used{job="j",node_id="b",limit="map_keys"}', values: 90x15 }
      - { series: 'paxakos_limit_max{job="j",node_id="b",limit="map_keys"}', values: 100x15 }
    promql_expr_test:
      - expr: *firing
        eval_time: 10m
        exp_samples:
          - { labels: '{alertname="PaxakosDiskFilling",node_id="a",code="snapshotsFailing"}', value: 1 }
          - { labels: '{alertname="PaxakosJobsStuck"}', value: 1 }
          - { labels: '{alertname="PaxakosMapNearlyFull"}', value: 1 }
          - { labels: '{alertname="PaxakosLimitNearlyFull",node_id="b",limit="map_keys"}', value: 1 }
          - { labels: '{alertname="PaxakosNodeUnhealthy",node_id="a",code="clockWrong"}', value: 1 }
