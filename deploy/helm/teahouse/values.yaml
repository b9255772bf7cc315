# The defaults produce the same workloads as deploy/k8s/base. See deploy/k8s/README.md.
image: teahouse:latest
# The Secret with the output of "teahouse-local keygen" and db.dsn.
secret: teahouse-keys

nodes:
  replicas: 3 # the only place to change the node count; do not use kubectl scale
  # To lower replicas, drain the highest-numbered nodes and set this to the current count. Otherwise the upgrade fails.
  scaleDownFrom: 0
  expect: 3 # number of nodes that bootstrap the cluster; ignored afterwards
  storage: 20Gi
  storageClass: "" # the cluster's default
  resources: {requests: {cpu: "1", memory: 1Gi}, limits: {memory: 2Gi}}
  flags: [] # extra flags, such as ["--redis=redis://redis:6379"]

gateways:
  replicas: 2
  resources: {requests: {cpu: 500m, memory: 256Mi}, limits: {memory: 1Gi}}
  flags: []

service:
  type: LoadBalancer
  port: 7700

# A Secret of type kubernetes.io/tls, such as cert-manager writes. If set, clients must use TLS, and the gateways share the
# session ticket keys in tls.tickets of the main Secret. Renewed certificates and rotated keys are loaded without a restart.
tls:
  secret: ""

# PodMonitors for the Prometheus operator.
monitor:
  enabled: false
  labels: {} # labels that your Prometheus selects PodMonitors by
