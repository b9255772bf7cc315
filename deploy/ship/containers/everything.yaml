# Sets the chart's optional values, for the scenario manifests.
image: registry.example.com/teahouse:1
imagePullPolicy: Never
imagePullSecrets: [{name: login}]
serviceAccount: {create: true, annotations: {example.com/role: game}}
commonLabels: {team: games}
podSecurityContext: {runAsNonRoot: true, seccompProfile: {type: RuntimeDefault}}
nodes: &role
  resources: {limits: {cpu: "2", memory: 4Gi}}
  flags: [--log-level=debug]
  extraEnv: [{name: EXTRA, value: "1"}]
  extraEnvFrom: [{secretRef: {name: extra}}]
  extraVolumes: [{name: extra, secret: {secretName: extra}}]
  extraVolumeMounts: [{name: extra, mountPath: /extra}]
  podAnnotations: {example.com/extra: "true"}
  podLabels: {extra: "true", app: ignored}
  nodeSelector: {extra: "true"}
  tolerations: [{key: extra, operator: Exists}]
  affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{topologyKey: extra, labelSelector: {}}]}}
  topologySpreadConstraints: [{maxSkew: 1, topologyKey: extra, whenUnsatisfiable: DoNotSchedule, labelSelector: {}}]
  priorityClassName: extra
gateways: *role
registry:
  <<: *role
  serviceAnnotations: {example.com/extra: "true"}
service: {annotations: {example.com/extra: "true"}, nodePort: 30700, loadBalancerClass: example.com/extra, loadBalancerSourceRanges: [192.0.2.0/24]}
networkPolicy: {enabled: false}
tls: {secret: play-tls}
