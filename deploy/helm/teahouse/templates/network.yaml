{{- if dig "enabled" true (.Values.networkPolicy | default dict) }}
# Clients may reach only the gateways; the cluster's processes may reach each other.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: teahouse-node, labels: {{ include "teahouse.labels" . }} }
spec:
  podSelector: {matchLabels: {app: teahouse-node}}
  policyTypes: [Ingress]
  ingress:
    - from: [{podSelector: {matchLabels: {app: teahouse-node}}}, {podSelector: {matchLabels: {app: teahouse-gateway}}}, {podSelector: {matchLabels: {app: teahouse-backup}}}]
      ports: [{port: link}]
    - ports: [{port: status}] # everything except the probes requires a token
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: teahouse-registry, labels: {{ include "teahouse.labels" . }} }
spec:
  podSelector: {matchLabels: {app: teahouse-registry}}
  policyTypes: [Ingress]
  ingress:
    - from: [{podSelector: {matchLabels: {app: teahouse-node}}}, {podSelector: {matchLabels: {app: teahouse-gateway}}}, {podSelector: {matchLabels: {app: teahouse-backup}}}]
      ports: [{port: registry}]
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: teahouse-gateway, labels: {{ include "teahouse.labels" . }} }
spec:
  podSelector: {matchLabels: {app: teahouse-gateway}}
  policyTypes: [Ingress]
  ingress:
    - ports: [{port: game}, {port: status}]
{{- end }}
