# Keep your settings in a file, and pass it to every "helm upgrade": with --set or -f, Helm forgets all earlier values.
# The defaults produce the same workloads as deploy/k8s/base. See deploy/k8s/README.md.

image: "" # REGISTRY/NAME:TAG, with a new tag for each build; teahouse:latest if empty
imagePullPolicy: IfNotPresent
imagePullSecrets: [] # such as [{name: registry-login}]

# The Secret that deploy/k8s/secret.sh writes.
secret: teahouse-keys

# The pods do not call the Kubernetes API. Give them an account of their own for a cloud identity, such as one with access to S3.
serviceAccount:
  create: false
  name: "" # teahouse if created, otherwise the namespace's default
  annotations: {}

commonLabels: {} # for all objects and pods
podSecurityContext: {} # replaces the default: user, group and fsGroup 65532, with the runtime's seccomp profile
securityContext: {} # replaces the default: a read-only root, no capabilities and no privilege escalation

nodes:
  replicas: null # 3 if unset; with autoscaling, only the count of a new installation, if above minReplicas
  # Makes the count follow the metric teahouse_nodes_wanted.
  autoscaling:
    mode: "" # keda, or hpa for an external metric; off if empty
    minReplicas: 3
    maxReplicas: null # 9 if unset; more needs Kubernetes 1.35
    databaseConnections: 144 # of all nodes together, and at most 16 each; keep it below the server's max_connections
    metricLabels: {} # labels besides namespace that select this cluster's series, such as {cluster: eu}
    prometheus: "" # for keda: the URL, such as http://prometheus-operated.monitoring:9090
    trigger: {} # for keda: more fields of the trigger, such as {authenticationRef: {name: prometheus}, metadata: {authModes: bearer}}
  terminationGracePeriodSeconds: 300 # keep it a minute above --stop-wait
  expect: 3 # number of nodes that bootstrap the cluster; ignored afterwards
  storage: 20Gi
  storageClass: "" # the cluster's default
  serviceAnnotations: {}
  # gateways and registry take the following keys too.
  resources: {requests: {cpu: "1", memory: 1Gi}, limits: {memory: 2Gi}} # a node plans with the CPU that it requests
  flags: [] # such as ["--redis=rediss://redis:6379"]
  extraEnv: [] # such as [{name: TEAHOUSE_TIME_ZONE, value: Asia/Shanghai}]
  extraEnvFrom: [] # such as [{secretRef: {name: s3-credentials}}]
  extraVolumes: [] # such as [{name: redis, secret: {secretName: redis, defaultMode: 0440}}]
  extraVolumeMounts: [] # such as [{name: redis, mountPath: /redis}], for --redis-password-file=/redis/..data/password
  podAnnotations: {}
  podLabels: {}
  nodeSelector: {}
  tolerations: []
  affinity: {}
  topologySpreadConstraints: [] # replaces the default, which prefers different machines, and for nodes different zones
  priorityClassName: ""

gateways:
  replicas: 2
  resources: {requests: {cpu: 500m, memory: 256Mi}, limits: {memory: 1Gi}}
  flags: []

registry:
  resources: {} # replaces the default: 10m CPU and 32Mi, limited to 500m and 128Mi
  serviceAnnotations: {}

# The backup, to the claim teahouse-backup. It has the nodes' environment, volumes, --archive, --db and --registry.
backup:
  schedule: "30 4 * * *"
  suspend: false
  resources: {} # replaces the default: 100m CPU and 128Mi, limited to 1Gi

# The Service to which clients connect.
service:
  type: "" # LoadBalancer with tls.secret or plaintext, otherwise ClusterIP
  plaintext: false # expose the gateways without tls.secret, such as behind a load balancer that ends TLS
  port: 7700
  annotations: {}
  nodePort: null
  loadBalancerClass: ""
  loadBalancerSourceRanges: []

networkPolicy:
  enabled: true

# A Secret of type kubernetes.io/tls, such as cert-manager writes. If set, clients must use TLS, and the gateways share the
# session ticket keys in tls.tickets of the main Secret. Renewed certificates and rotated keys are loaded without a restart.
tls:
  secret: ""

# PodMonitors for the Prometheus operator.
monitor:
  enabled: false
  labels: {} # labels that your Prometheus selects PodMonitors by
