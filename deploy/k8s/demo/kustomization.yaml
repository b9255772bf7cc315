# The base plus a small MariaDB and Redis without replicas, for trials only: kubectl apply -k deploy/k8s/demo
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources: [../base, stores.yaml]
patches:
  - target: {kind: StatefulSet, name: teahouse-node}
    patch: |
      - {op: add, path: /spec/template/spec/containers/0/command/-, value: "--redis=redis://teahouse-redis:6379?tls=false"} # this Redis has no certificate
      - {op: replace, path: /spec/template/spec/containers/0/resources/requests, value: {cpu: 200m, memory: 256Mi}}
  - target: {kind: Deployment, name: teahouse-gateway}
    patch: |
      - {op: replace, path: /spec/template/spec/containers/0/resources/requests, value: {cpu: 50m, memory: 64Mi}}
