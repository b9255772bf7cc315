# Alert rules for Prometheus. Severity "page" needs action now; "ticket" can wait for working hours.
# Runbooks: ../docs/en/operating/alerts.md.
groups:
  - name: teahouse
    rules:
      # While every member that is expected to run answers, a node's target that does not is that of a node which has left.
      - alert: ProcessDown
        expr: >-
          up{job="teahouse"} == 0 unless (up{role="node"}
          and on () count(teahouse_groups) >= max(count by (instance) (teahouse_members_spared == 0)))
        for: 1m
        labels: {severity: ticket}
        annotations: {summary: "{{ $labels.instance }} does not respond to scrapes"}
      # No alert about a process can fire if Prometheus does not know it. The nodes know how many processes there are.
      - alert: ProcessNotScraped
        expr: >-
          max(count by (instance) (teahouse_members_max_level unless teahouse_members_spared == 1)) > count(teahouse_groups) + (count(up{job="teahouse"} == 0) or vector(0))
          or max(count by (instance) (teahouse_peers_linked{role="gateway", exported_role=""} == 1 or teahouse_peers_linked{exported_role="gateway"} == 1))
          > count(teahouse_door_conns) + (count(up{job="teahouse"} == 0) or vector(0))
        for: 5m
        labels: {severity: ticket}
        annotations: {summary: "A node or gateway is missing from the scrape targets"}
      - alert: GatewayLost
        expr: min by (gateway) (teahouse_gateways_lost) == 1
        for: 1m
        labels: {severity: ticket}
        annotations: {summary: "No node hears {{ $labels.gateway }}, which has not shut down gracefully"}
      - alert: ClusterFull
        expr: teahouse_problems{problem="ClusterFull"} == 1
        for: 1m
        labels: {severity: page}
        annotations: {summary: "No node has headroom for new tables: add nodes"}
      # The problems that no other rule covers.
      - alert: ProcessProblem
        expr: teahouse_problems{problem=~"CertificateNotLoaded|ClockSkew|DatabaseConnectionLimit|DatabaseSlow|DrainSuspended|DuplicateName|GameFailed|GameUnavailable|InventoryChangeSkipped|JobFailing|LinkUnsteady|NoSpareCapacity|ProcessPausing|RetentionDiffers|SettingNotApplied|StopDelayed|TokenKeyMismatch|ZoneLost"} == 1
        for: 1m
        labels: {severity: ticket}
        annotations: {summary: "{{ $labels.instance }} has the problem {{ $labels.problem }}: run admin health"}
      # absent() also fires when service discovery has dropped the targets, which leaves no "up" series.
      - alert: AllNodesDown
        expr: absent(teahouse_groups)
        for: 1m
        labels: {severity: page}
        annotations: {summary: "No node is running"}
      - alert: AllGatewaysDown
        expr: absent(teahouse_door_conns)
        for: 1m
        labels: {severity: page}
        annotations: {summary: "No gateway is running"}
      - alert: ShardWithoutLeader
        expr: max by (group) (teahouse_replicas_serving) == 0
        for: 15s
        labels: {severity: page}
        annotations: {summary: "Raft group {{ $labels.group }} has no leader"}
      - alert: ShardDown
        expr: max(teahouse_groups) - (count(max by (group) (teahouse_replicas_serving)) or vector(0)) > 0
        for: 1m
        labels: {severity: page}
        annotations: {summary: "All replicas of {{ $value }} Raft group(s) are down"}
      # Not "for", which a flapping node would reset at each return.
      - alert: GroupDegraded
        expr: sum_over_time((max by (group) (teahouse_health_groups_degraded))[10m:15s]) > 20
        labels: {severity: ticket}
        annotations: {summary: "Raft group {{ $labels.group }} lacks a replica that is in sync"}
      - alert: NodeOnProbation
        expr: max by (node) (max_over_time(teahouse_health_nodes_probation[1m])) == 1
        for: 5m
        labels: {severity: ticket}
        annotations: {summary: "{{ $labels.node }} is flapping or slow, and gets no replicas or leadership"}
      - alert: ProcessRestarting
        expr: changes(process_start_time_seconds{job="teahouse"}[30m]) > 3
        labels: {severity: ticket}
        annotations: {summary: "{{ $labels.instance }} has restarted {{ $value }} times in 30 minutes"}
      - alert: ReplicaHalted
        expr: teahouse_replicas_halted == 1
        labels: {severity: page}
        annotations: {summary: "{{ $labels.instance }} halted its replica of group {{ $labels.group }}: the log needs a newer release"}
      - alert: SnapshotDamaged
        expr: increase(teahouse_raft_damaged_snapshots_total[1h]) > 0
        labels: {severity: ticket}
        annotations: {summary: "A snapshot on {{ $labels.instance }} was missing or corrupt: check its disk"}
      - alert: SettlementConflict
        expr: increase(teahouse_replicas_settlement_conflicts_total[10m]) > 0
        labels: {severity: page}
        annotations: {summary: "The database holds a different result for a hand of group {{ $labels.group }}"}
      - alert: MatchesNotRestored
        expr: teahouse_restore_waiting > 0
        for: 10m
        labels: {severity: page}
        annotations: {summary: "{{ $value }} correspondence matches wait for a restore"}
      - alert: TableBroken
        expr: increase(teahouse_replicas_voided_total[10m]) > 0
        labels: {severity: ticket}
        annotations: {summary: "A game failed in group {{ $labels.group }} and its table was voided"}
      - alert: MatchesPaused
        expr: max by (group) (teahouse_replicas_paused_matches and teahouse_replicas_serving == 1) > 0
        for: 1m
        labels: {severity: page}
        annotations: {summary: "{{ $value }} correspondence matches of group {{ $labels.group }} are paused: their game is failing or missing"}
      - alert: MatchClocksPaused
        expr: max(teahouse_replicas_match_clocks_paused and teahouse_replicas_serving == 1) == 1
        for: 1h
        labels: {severity: ticket}
        annotations: {summary: "An operator paused all correspondence matches an hour ago: run admin matches resume"}
      - alert: GameIncompatible
        expr: sum without (group) (teahouse_replicas_incompatible_tables) > 0
        for: 1m
        labels: {severity: page}
        annotations: {summary: "The node's build of a game cannot continue {{ $value }} tables: roll it back or correct the release"}
      - alert: TableDiverged
        expr: increase(teahouse_replicas_diverged_total[10m]) > 0
        labels: {severity: page}
        annotations: {summary: "The replicas of group {{ $labels.group }} computed different states for a table"}
      - alert: SettlementDelayed
        expr: max by (group) (teahouse_replicas_settlement_delayed) == 1
        for: 1m
        labels: {severity: page}
        annotations: {summary: "Group {{ $labels.group }} has stopped dealing: the database is not accepting results"}
      # Only the leader counts: a follower that is cut off never learns of a settlement.
      - alert: HandUnsettled
        expr: max by (group) (teahouse_replicas_unsettled_oldest_seconds and teahouse_replicas_serving == 1) > 60
        labels: {severity: page}
        annotations: {summary: "A finished hand of group {{ $labels.group }} has been unsettled for over a minute"}
      - alert: MatchesUnsaved
        expr: max by (group) (teahouse_replicas_unsaved_oldest_seconds and teahouse_replicas_serving == 1) > 60
        labels: {severity: page}
        annotations: {summary: "Correspondence matches of group {{ $labels.group }} have had no checkpoint for over a minute"}
      - alert: RevocationsUnsaved
        expr: max(teahouse_revocations_unsaved) > 0
        for: 5m
        labels: {severity: ticket}
        annotations: {summary: "{{ $value }} revoked logins are not saved in the database"}
      - alert: RevocationsNearLimit
        expr: max(teahouse_revocations_usage) > 0.8
        labels: {severity: page}
        annotations: {summary: "Revoked logins have reached 80% of a limit"}
      - alert: RegistryDegraded
        expr: teahouse_registry_degraded == 1
        for: 1m
        labels: {severity: ticket}
        annotations: {summary: "The registry is unreachable, or denies access to or omits {{ $labels.instance }}"}
      - alert: DatabaseDegraded
        expr: teahouse_database_degraded == 1 or on (instance) teahouse_problems{problem="DatabaseDegraded"} == 1
        for: 1m
        labels: {severity: page}
        annotations: {summary: "{{ $labels.instance }} cannot use the database: run admin health"}
      - alert: DatabaseBehind
        expr: teahouse_database_behind == 1
        labels: {severity: page}
        annotations: {summary: "{{ $labels.instance }} does not use its database, which has lost writes or was renewed: run admin health"}
      - alert: RedisDegraded
        expr: teahouse_redis_degraded == 1
        for: 1m
        labels: {severity: ticket}
        annotations: {summary: "Redis is unreachable or rejects writes from {{ $labels.instance }}"}
      - alert: DatabaseBusy
        expr: rate(teahouse_database_refused_total[5m]) > 1
        for: 5m
        labels: {severity: ticket}
        annotations: {summary: "{{ $labels.instance }} rejects requests because all its database connections are in use"}
      - alert: DiskLow
        expr: teahouse_disk_low == 1
        labels: {severity: page}
        annotations: {summary: "{{ $labels.instance }} accepts no new tables: its disk is nearly full"}
      # A disk that hangs completes no sync, so the histogram shows nothing.
      - alert: DiskSlow
        expr: histogram_quantile(0.99, rate(teahouse_raft_synced_seconds_bucket[5m])) > 0.1 or on (instance) teahouse_problems{problem="DiskSlow"} == 1
        for: 5m
        labels: {severity: ticket}
        annotations: {summary: "The p99 fsync latency of {{ $labels.instance }} is above 100 ms"}
      # The lowest sample of the heap approximates its live objects.
      - alert: MemoryLow
        expr: min_over_time(go_memstats_heap_alloc_bytes{job="teahouse"}[10m]) + go_memstats_stack_inuse_bytes > 0.7 * go_gc_gomemlimit_bytes
        for: 5m
        labels: {severity: ticket}
        annotations: {summary: "{{ $labels.instance }} uses over 70% of its Go memory limit"}
      # The peer's role is in "role" with honor_labels. Without it, a target label "role" moves it to "exported_role".
      # A gateway has no such series for a node whose address it does not know.
      - alert: NodeUnlinked
        expr: >-
          (teahouse_peers_linked{role="node", exported_role=""} == 0 or teahouse_peers_linked{exported_role="node"} == 0)
          unless on (peer) label_replace(teahouse_members_spared == 1, "peer", "$1", "node", "(.*)")
          or on (instance) teahouse_problems{problem="NodeUnlinked"} == 1
        for: 1m
        labels: {severity: ticket}
        annotations: {summary: "{{ $labels.instance }} has no link to {{ or $labels.peer \"a node\" }}"}
      - alert: MovesSlow
        expr: histogram_quantile(0.99, sum by (le) (rate(teahouse_nodes_took_seconds_bucket[5m]))) > 0.5
        for: 5m
        labels: {severity: page}
        annotations: {summary: "The p99 latency of calls from gateways to nodes is above 500 ms"}
      # A mean above 20 ms and 4 times the median node's. It is the lower median, so that one of two nodes can stand out.
      # ">= 0" drops the nodes without calls.
      - alert: NodeSlow
        expr: >-
          sum by (node) (rate(teahouse_upstream_took_seconds_sum[2m])) / sum by (node) (rate(teahouse_upstream_took_seconds_count[2m]))
          > 0.02 > 4 * scalar(max(
          sum by (node) (rate(teahouse_upstream_took_seconds_sum[2m])) / sum by (node) (rate(teahouse_upstream_took_seconds_count[2m]))
          <= scalar(quantile(0.5,
          sum by (node) (rate(teahouse_upstream_took_seconds_sum[2m])) / sum by (node) (rate(teahouse_upstream_took_seconds_count[2m]))
          >= 0))))
        for: 3m
        labels: {severity: ticket}
        annotations: {summary: "{{ $labels.node }} takes {{ $value | humanizeDuration }} per call, much longer than its peers"}
      - alert: GatewayFull
        expr: teahouse_door_conns > 0.9 * teahouse_door_max_conns
        for: 1m
        labels: {severity: page}
        annotations: {summary: "{{ $labels.instance }} is above 90% of its connection limit"}
      # max(), because the series moves with the coordinator's leader.
      - alert: GatewayOutdated
        expr: max by (gateway) (max_over_time(teahouse_health_gateways_outdated[1m])) == 1
        for: 30m
        labels: {severity: ticket}
        annotations: {summary: "{{ $labels.gateway }} is not known to support the cluster's level"}
      - alert: WebhooksDelayed
        expr: max(teahouse_backend_webhooks_oldest_seconds) > 600
        labels: {severity: ticket}
        annotations: {summary: "A webhook event has been waiting for delivery for over 10 minutes"}
      - alert: WebhookBacklogHigh
        expr: max(teahouse_backend_webhooks_usage) > 0.5
        labels: {severity: page}
        annotations: {summary: "Undelivered webhook events exceed half of the backlog's limit"}
      - alert: WebhooksDropped
        expr: increase(teahouse_backend_webhooks_dropped_total[10m]) > 0
        labels: {severity: page}
        annotations: {summary: "The webhook backlog is full, and {{ $labels.instance }} is dropping the oldest events"}
      - alert: IdentityProviderDown
        expr: teahouse_backend_provider_down == 1
        for: 5m
        labels: {severity: ticket}
        annotations: {summary: "{{ $labels.instance }} cannot fetch the OIDC provider's keys"}
      - alert: ArchivesMissing
        expr: teahouse_packs_missing > 0
        labels: {severity: page}
        annotations: {summary: "Hand archives are missing from the object store"}
      - alert: ObjectsThin
        expr: teahouse_objects_thin > 0
        for: 1h
        labels: {severity: ticket}
        annotations: {summary: "Objects on {{ $labels.instance }} are under-replicated"}
      - alert: PublicCertificateExpiring
        expr: 0 < teahouse_public_certificate_until_timestamp_seconds - time() < 7 * 86400
        labels: {severity: ticket}
        annotations: {summary: "The public certificate of {{ $labels.instance }} expires within 7 days"}
      - alert: PublicCertificateExpired
        expr: teahouse_public_certificate_until_timestamp_seconds - time() <= 0
        labels: {severity: page}
        annotations: {summary: "The public certificate of {{ $labels.instance }} has expired"}
      - alert: PublicCertificateMissing
        expr: teahouse_public_certificates_missing > 0
        for: 5m
        labels: {severity: page}
        annotations: {summary: "{{ $labels.instance }} has no TLS certificate for {{ $value }} of its domains"}
      # The embedded registry and release 0.7.0 export only the second series.
      - alert: CertificateEnds
        expr: >-
          0 < (teahouse_certificates_until_timestamp_seconds{public="false", use!="self-renewing cluster"} or on (instance) teahouse_certificate_until_timestamp_seconds)
          - time() < 30 * 86400
          or 0 < teahouse_certificates_until_timestamp_seconds{use="self-renewing cluster"} - time() < 2 * 86400
        labels: {severity: ticket}
        annotations: {summary: "The {{ or $labels.use \"cluster\" }} certificate of {{ $labels.instance }} expires soon"}
      - alert: CertificateExpired
        expr: (teahouse_certificates_until_timestamp_seconds{public="false"} or on (instance) teahouse_certificate_until_timestamp_seconds) - time() <= 0
        labels: {severity: page}
        annotations: {summary: "The {{ or $labels.use \"cluster\" }} certificate of {{ $labels.instance }} has expired"}
