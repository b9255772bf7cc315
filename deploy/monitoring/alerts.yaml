# What should wake somebody (severity: page), and what can wait until the morning (ticket). What to do: ../docs/en/operating/alerts.md.
groups:
  - name: teahouse
    rules:
      - alert: ProcessDown
        expr: up{job="teahouse"} == 0
        for: 1m
        labels: {severity: ticket}
        annotations: {summary: "{{ $labels.instance }} does not answer"}
      - alert: ShardWithoutLeader
        expr: max by (group) (teahouse_replicas_serving) == 0
        for: 15s
        labels: {severity: page}
        annotations: {summary: "Nobody runs the tables of group {{ $labels.group }}"}
      - alert: ReplicaHalted
        expr: teahouse_replicas_halted == 1
        labels: {severity: page}
        annotations: {summary: "{{ $labels.instance }} does not know what its group's log says: an old program?"}
      - alert: SettlementConflict
        expr: increase(teahouse_replicas_settlement_conflicts_total[10m]) > 0
        labels: {severity: page}
        annotations: {summary: "The database has another result for a hand of group {{ $labels.group }}"}
      - alert: TableBroken
        expr: increase(teahouse_replicas_voided_total[10m]) > 0
        labels: {severity: ticket}
        annotations: {summary: "A table of group {{ $labels.group }} has ended as void"}
      - alert: SettlementDelayed
        expr: max by (group) (teahouse_replicas_settlement_delayed) == 1
        for: 1m
        labels: {severity: page}
        annotations: {summary: "Group {{ $labels.group }} deals no hands, because the database does not take results"}
      - alert: DatabaseBusy
        expr: rate(teahouse_database_refused_total[5m]) > 1
        for: 5m
        labels: {severity: ticket}
        annotations: {summary: "{{ $labels.instance }} turns players away, because all connections to the database are in use"}
      - alert: DiskLow
        expr: teahouse_disk_low == 1
        labels: {severity: page}
        annotations: {summary: "{{ $labels.instance }} takes no new tables: its disk is nearly full"}
      - alert: DiskSlow
        expr: histogram_quantile(0.99, rate(teahouse_raft_synced_seconds_bucket[5m])) > 0.1
        for: 5m
        labels: {severity: ticket}
        annotations: {summary: "{{ $labels.instance }} takes longer than 100 ms to write its log"}
      - alert: NodeUnlinked
        expr: teahouse_peers_linked{role="node"} == 0
        for: 1m
        labels: {severity: ticket}
        annotations: {summary: "{{ $labels.instance }} does not reach {{ $labels.peer }}"}
      - alert: MovesSlow
        expr: histogram_quantile(0.99, sum by (le) (rate(teahouse_nodes_took_seconds_bucket[5m]))) > 0.5
        for: 5m
        labels: {severity: page}
        annotations: {summary: "One call in a hundred takes longer than half a second"}
      - alert: GatewayFull
        expr: teahouse_door_conns > 0.9 * teahouse_door_max_conns
        for: 1m
        labels: {severity: page}
        annotations: {summary: "{{ $labels.instance }} has hardly room for more clients"}
      - alert: ArchivesMissing
        expr: teahouse_packs_missing > 0
        labels: {severity: page}
        annotations: {summary: "Archives of hands are gone from the object store"}
      - alert: ObjectsThin
        expr: teahouse_objects_thin > 0
        for: 1h
        labels: {severity: ticket}
        annotations: {summary: "Objects on {{ $labels.instance }} lack a copy elsewhere"}
      - alert: CertificateEnds
        expr: teahouse_certificate_until_timestamp_seconds - time() < 30 * 86400
        labels: {severity: ticket}
        annotations: {summary: "The certificate of {{ $labels.instance }} ends in less than a month"}
