# Clients may reach only the gateways; the cluster's processes may reach each other.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: teahouse-node}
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
metadata: {name: teahouse-registry}
spec:
  podSelector: {matchLabels: {app: teahouse-registry}}
  policyTypes: [Ingress]
  ingress:
    - from: [{podSelector: {matchLabels: {app: teahouse-node}}}, {podSelector: {matchLabels: {app: teahouse-gateway}}}, {podSelector: {matchLabels: {app: teahouse-backup}}}]
      ports: [{port: registry}]
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: teahouse-gateway}
spec:
  podSelector: {matchLabels: {app: teahouse-gateway}}
  policyTypes: [Ingress]
  ingress:
    - ports: [{port: game}, {port: status}]
