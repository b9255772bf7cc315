{{- if (.Values.monitor).enabled }}
# Prometheus scrapes nodes and gateways with the status token.
{{- range $role := list "node" "gateway" }}
---
apiVersion: monitoring.coreos.com/v1
kind: PodMonitor
metadata:
  name: teahouse-{{ $role }}
  labels: {{ toJson (merge (fromJson (include "teahouse.labels" $)) ($.Values.monitor.labels | default dict)) }}
spec:
  selector: {matchLabels: {app: teahouse-{{ $role }}}}
  podMetricsEndpoints:
    - port: status
      path: /metrics
      interval: 15s
      honorLabels: true # teahouse_peers_* have a role label of their own
      relabelings: [{targetLabel: job, replacement: teahouse}, {targetLabel: role, replacement: {{ $role }}}]
      authorization: {type: Bearer, credentials: {name: {{ $.Values.secret }}, key: status.token}}
{{- end }}
{{- end }}
