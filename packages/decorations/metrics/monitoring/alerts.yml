# Alert rules for paxakos. The nodes of one cluster must share the labels job, namespace and cluster_name, and two clusters must differ in
# one of them. A label may be absent.
groups:
  - name: paxakos
    rules:
      - alert: PaxakosNoMajority
        expr: max by (job, namespace, cluster_name) (paxakos_has_majority) == 0
        for: 10s
        labels: { severity: critical }
        annotations:
          summary: No node of {{ $labels.job }} reaches a majority, so appends fail and locks expire.
          description: Start the missing members, or repair the network.

      - alert: PaxakosClusterSilent
        expr: |
          max by (job, namespace, cluster_name) (max_over_time(paxakos_voters[1h]))
            unless max by (job, namespace, cluster_name) (paxakos_voters)
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: No node of {{ $labels.job }} answers a scrape.
          description: Start the members, or repair the scrape. This alert ends after an hour, so also watch the metric up.

      - alert: PaxakosNoLeader
        expr: |
          max by (job, namespace, cluster_name) (paxakos_has_leader) == 0
            and max by (job, namespace, cluster_name) (paxakos_has_majority) == 1
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: The nodes of {{ $labels.job }} have a majority, but no leader.
          description: Read the logs of the members, and check that the feature ensureLeadership is on.

      - alert: PaxakosStatesDiffer
        expr: max by (job, namespace, cluster_name) (paxakos_problem{code="statesDiffer"}) == 1
        for: 30s
        labels: { severity: critical }
        annotations:
          summary: The members of {{ $labels.job }} have different states, and cannot tell which is right.
          description: Start all members. If the alert stays, follow "The states differ" on the page Troubleshooting of the manual.

      - alert: PaxakosMemberDown
        expr: max by (job, namespace, cluster_name, peer) (paxakos_peer_up) == 0
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: The member {{ $labels.peer }} of {{ $labels.job }} answers no other member.
          description: Start it, or replace it.

      - alert: PaxakosNoSpareMember
        expr: |
          min by (job, namespace, cluster_name) (paxakos_spare_members and paxakos_has_majority == 1) == 0
            and max by (job, namespace, cluster_name) (paxakos_voters) > 2
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: If one more member of {{ $labels.job }} fails, the cluster may stop.
          description: Restart no member until all members hear each other again.

      - alert: PaxakosDiskFilling
        expr: paxakos_problem{code=~"snapshotsFailing|diskNearlyFull"} == 1
        for: 1m
        labels: { severity: warning }
        annotations:
          summary: The node {{ $labels.node_id }} has the problem {{ $labels.code }}, and will stop writing once its disk is full.
          description: paxakos status names the cause. Follow "The disk is full" on the page Troubleshooting of the manual.

      # This rule covers each problem of health() that has no rule of its own. Only a pause, which an operator has asked for, is no alert.
      - alert: PaxakosNodeUnhealthy
        expr: |
          paxakos_problem{code!~"memberDown|statesDiffer|mapsNearlyFull|workOverdue|jobsFailed|jobsPaused|runsHanging|runsFailing|snapshotsFailing|diskNearlyFull"} == 1
            unless on (job, namespace, cluster_name) max by (job, namespace, cluster_name) (paxakos_has_majority) == 0
        for: 2m
        labels: { severity: warning }
        annotations:
          summary: The node {{ $labels.node_id }} has the problem {{ $labels.code }}.
          description: Its log and node.health() name the cause and the remedy.

      - alert: PaxakosLeaderFlapping
        expr: max by (job, namespace, cluster_name) (increase(paxakos_leader_changes_total[15m])) > 5
        for: 1m
        labels: { severity: warning }
        annotations:
          summary: The leader of {{ $labels.job }} has changed more than five times in 15 minutes.
          description: Look for a blocked event loop, a slow disk or a lossy network.

      - alert: PaxakosNodeLagging
        expr: paxakos_lag_rounds > 10000
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: The node {{ $labels.node_id }} is more than 10,000 rounds behind.
          description: Check its processor, its disk and its network.

      - alert: PaxakosSlowDisk
        expr: histogram_quantile(0.99, rate(paxakos_sync_duration_seconds_bucket[5m])) > 0.5
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: More than 1 % of the writes of {{ $labels.node_id }} take over half a second.
          description: Append more slowly, or use a faster disk.

      # The codes that are left out occur in normal operation.
      - alert: PaxakosAppendsFailing
        expr: rate(paxakos_append_failures_total{code!~"PAXAKOS_(ABORTED|CONVERGED|LOST|RAILROADED)"}[5m]) > 0
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: Appends on {{ $labels.node_id }} keep failing with {{ $labels.code }}.
          description: The page Errors of the manual has the remedy for each code.

      - alert: PaxakosLocksLost
        expr: increase(paxakos_locks_lost_total[10m]) > 0
        labels: { severity: warning }
        annotations:
          summary: The node {{ $labels.node_id }} has lost a lock during its work.
          description: Its log names the lock and the cause.

      - alert: PaxakosLockHolderExpired
        expr: max by (job, namespace, cluster_name) (increase(paxakos_lock_holders_expired_total[10m])) > 0
        labels: { severity: info }
        annotations:
          summary: A member or a client of {{ $labels.job }} fell silent while it held or awaited a lock.
          description: Look for a process that has crashed or was cut off.

      - alert: PaxakosTicksMissed
        expr: |
          max by (job, namespace, cluster_name) (paxakos_schedule_missed_ticks)
            > min_over_time((max by (job, namespace, cluster_name) (paxakos_schedule_missed_ticks))[15m:1m])
        labels: { severity: warning }
        annotations:
          summary: A schedule of {{ $labels.job }} has missed a tick.
          description: schedules.list() shows which one. Its runs take too long, or no process could run it.

      - alert: PaxakosScheduleOverdue
        expr: max by (job, namespace, cluster_name) (paxakos_problem{code="runsHanging"}) == 1
        for: 1m
        labels: { severity: warning }
        annotations:
          summary: A scheduled run of {{ $labels.job }} does not end.
          description: paxakos status names the schedule, and the way to end its run. Set timeoutMs.

      - alert: PaxakosJobsStuck
        expr: max by (job, namespace, cluster_name) (paxakos_problem{code=~"jobsFailed|workOverdue"}) == 1
        for: 1m
        labels: { severity: warning }
        annotations:
          summary: Jobs of {{ $labels.job }} have failed permanently, or no process takes due jobs or ticks.
          description: paxakos status names them. Retry or cancel them, or start a process that runs them.

      - alert: PaxakosScheduledRunsFailed
        expr: max by (job, namespace, cluster_name) (paxakos_problem{code="runsFailing"}) == 1
        labels: { severity: warning }
        annotations:
          summary: The latest run of a schedule of {{ $labels.job }} has failed or timed out.
          description: paxakos status names the schedule, and paxakos schedules history shows the error.

      - alert: PaxakosLimitNearlyFull
        expr: paxakos_limit_used / paxakos_limit_max > 0.8
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: The limit {{ $labels.limit }} of {{ $labels.node_id }} is more than 80 % full.
          description: Once it is full, the node refuses further work of this kind.

      # The limits that a single map has for itself appear only as a problem.
      - alert: PaxakosMapNearlyFull
        expr: |
          max by (job, namespace, cluster_name) (paxakos_problem{code="mapsNearlyFull"}) == 1
            unless on (job, namespace, cluster_name) paxakos_limit_used / paxakos_limit_max > 0.8
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: A map of {{ $labels.job }} has used more than 80 % of a limit of its own.
          description: The log of each member names the map. Delete keys, or raise the limit.
