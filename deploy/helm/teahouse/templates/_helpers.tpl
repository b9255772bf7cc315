{{/* Non-empty if the gateways can share ticket keys. A Secret made by an earlier release has none, and must not block an upgrade. */}}
{{- define "teahouse.tickets" -}}
{{- if (.Values.tls).secret -}}
{{- $keys := lookup "v1" "Secret" .Release.Namespace .Values.secret -}}
{{- if or (not $keys) (hasKey (default dict $keys.data) "tls.tickets") }}yes{{ end -}}
{{- end -}}
{{- end -}}

{{/*
"helm upgrade --reuse-values" renders these templates with the defaults of the installed chart. So a value that an earlier chart
lacks may be missing, and its default belongs in a template.
*/}}

{{/* The type of the clients' Service. Logins leave the cluster only over TLS, unless the operator has chosen plaintext. */}}
{{- define "teahouse.serviceType" -}}
{{- if or (.Values.tls).secret .Values.service.plaintext -}}
{{ .Values.service.type | default "LoadBalancer" }}
{{- else -}}
{{- /* An upgrade must not silently take the address of an exposed Service away. */ -}}
{{- $installed := dig "spec" "type" "ClusterIP" (lookup "v1" "Service" .Release.Namespace "teahouse") -}}
{{- $type := .Values.service.type | default $installed -}}
{{- if ne $type "ClusterIP" -}}
{{- fail (printf "a Service of type %s would expose passwords and session tokens in plaintext: set tls.secret, or service.type=ClusterIP, or service.plaintext=true if TLS ends in front of the gateways or you accept that" $type) -}}
{{- end -}}
ClusterIP
{{- end -}}
{{- end -}}

{{- define "teahouse.image" -}}
{{ .Values.image | default "teahouse:latest" }}
{{- end -}}

{{- define "teahouse.labels" -}}
{{ toJson (merge (dict "app.kubernetes.io/part-of" "teahouse") (.Values.commonLabels | default dict)) }}
{{- end -}}

{{- define "teahouse.serviceAccount" -}}
{{ (.Values.serviceAccount).name | default (ternary "teahouse" "" (not (empty (.Values.serviceAccount).create))) }}
{{- end -}}

{{/* The resources of a process that does little, unless the argument replaces them. */}}
{{- define "teahouse.smallResources" -}}
{{ if . }}{{ toJson . }}{{ else }}{requests: {cpu: 10m, memory: 32Mi}, limits: {cpu: 500m, memory: 128Mi}}{{ end }}
{{- end -}}

{{/* The fields that all containers share. */}}
{{- define "teahouse.container" -}}
image: {{ include "teahouse.image" . | quote }}
imagePullPolicy: {{ .Values.imagePullPolicy | default "IfNotPresent" }}
securityContext: {{ with .Values.securityContext }}{{ toJson . }}{{ else }}{allowPrivilegeEscalation: false, readOnlyRootFilesystem: true, capabilities: {drop: [ALL]}}{{ end }}
{{- end -}}

{{/* A pod's metadata and the start of its spec. Arguments: the root, the role's values, the app label, the default topology keys. */}}
{{- define "teahouse.pod" -}}
{{- $root := index . 0 }}{{ $role := index . 1 }}{{ $app := index . 2 -}}
metadata:
  labels: {{ toJson (merge (dict "app" $app) ($role.podLabels | default dict) ($root.Values.commonLabels | default dict)) }}
  {{- with $role.podAnnotations }}
  annotations: {{ toJson . }}
  {{- end }}
spec:
  automountServiceAccountToken: false
  enableServiceLinks: false
  {{- with include "teahouse.serviceAccount" $root }}
  serviceAccountName: {{ quote . }}
  {{- end }}
  {{- with $root.Values.imagePullSecrets }}
  imagePullSecrets: {{ toJson . }}
  {{- end }}
  {{- with $root.Values.podSecurityContext }}
  securityContext: {{ toJson . }}
  {{- else }}
  securityContext: {runAsNonRoot: true, runAsUser: 65532, runAsGroup: 65532, fsGroup: 65532, fsGroupChangePolicy: OnRootMismatch, seccompProfile: {type: RuntimeDefault}}
  {{- end }}
  {{- range $field := list "nodeSelector" "tolerations" "affinity" "priorityClassName" "topologySpreadConstraints" }}
  {{- with get $role $field }}
  {{ $field }}: {{ toJson . }}
  {{- end }}
  {{- end }}
  {{- if and (index . 3) (not $role.topologySpreadConstraints) }}
  topologySpreadConstraints:
    {{- range index . 3 }}
    - {maxSkew: 1, topologyKey: {{ . }}, whenUnsatisfiable: ScheduleAnyway, labelSelector: {matchLabels: {app: {{ $app }}}}}
    {{- end }}
  {{- end }}
{{- end -}}

{{/* Continues a YAML list with the items of the argument. */}}
{{- define "teahouse.items" -}}
{{- range . }}
- {{ toJson . }}
{{- end -}}
{{- end -}}

{{/* nodes.autoscaling as JSON, checked and with its defaults; {} if it is off. */}}
{{- define "teahouse.autoscaling" -}}
{{- $given := .Values.nodes.autoscaling | default dict -}}
{{- $scaling := dict -}}
{{- if $given.mode -}}
  {{- $min := int ($given.minReplicas | default 3) -}}
  {{- $max := int ($given.maxReplicas | default 9) -}}
  {{- $connections := div (int ($given.databaseConnections | default 144)) $max -}}
  {{- if lt $min 3 -}}
    {{- fail "nodes.autoscaling.minReplicas must be at least 3, the number of a shard's replicas" -}}
  {{- else if lt $max $min -}}
    {{- fail (printf "nodes.autoscaling.maxReplicas is %d, which is below minReplicas, %d" $max $min) -}}
  {{- else if lt $min (int .Values.nodes.expect) -}}
    {{- fail "nodes.expect is above nodes.autoscaling.minReplicas, so a new cluster would wait for nodes that never start" -}}
  {{- else if lt $connections 4 -}}
    {{- fail (printf "%d nodes need at least %d database connections: raise the server's max_connections, and then nodes.autoscaling.databaseConnections" $max (mul 4 $max)) -}}
  {{- else if and (eq $given.mode "keda") (not $given.prometheus) -}}
    {{- fail "nodes.autoscaling.mode=keda needs nodes.autoscaling.prometheus, the URL of the Prometheus that scrapes the nodes" -}}
  {{- end -}}
  {{- /* The names of the objects are fixed, so a namespace holds one release. */ -}}
  {{- $labels := merge (dict) ($given.metricLabels | default dict) (dict "namespace" .Release.Namespace) -}}
  {{- $scaling = merge (dict "minReplicas" $min "maxReplicas" $max "nodeConnections" $connections "metricLabels" $labels) $given -}}
{{- end -}}
{{ toJson $scaling }}
{{- end -}}

{{/*
The StatefulSet's replica count, or nothing if the autoscaler owns it. Helm 4 applies objects on the server, where a count in a revision
conflicts with the autoscaler's when that revision is rolled back to. But Kubernetes resets a field to 1 when its only owner drops it.
*/}}
{{- define "teahouse.replicas" -}}
{{- $scaling := fromJson (include "teahouse.autoscaling" .) -}}
{{- $installed := lookup "apps/v1" "StatefulSet" .Release.Namespace "teahouse-node" -}}
{{- if not $scaling -}}
  {{- .Values.nodes.replicas | default 3 -}}
{{- else if $installed -}}
  {{- include "teahouse.runningCount" $installed -}}
{{- else if lookup "v1" "Secret" .Release.Namespace .Values.secret -}}
  {{- /* "helm template" sees no Secret, and leaves the field out. The autoscaler raises a new installation to its minimum. */ -}}
  {{- $first := max $scaling.minReplicas (.Values.nodes.replicas | default 0) -}}
  {{- if or (gt $first (int64 $scaling.minReplicas)) (semverCompare "<4.0.0-0" .Capabilities.HelmVersion.Version) -}}
    {{- $first -}}
  {{- end -}}
{{- end -}}
{{- end -}}

{{/* The count that an upgrade of an autoscaled StatefulSet must repeat. Only a release that Helm patches from the client has one. */}}
{{- define "teahouse.runningCount" -}}
{{- $onServer := false }}{{ $helmOwns := false }}{{ $anotherOwns := false -}}
{{- range .metadata.managedFields -}}
  {{- $fields := dig "fieldsV1" "f:spec" dict . -}}
  {{- if not (hasKey $fields "f:serviceName") -}}
    {{- $anotherOwns = or $anotherOwns (hasKey $fields "f:replicas") -}}
  {{- else if eq .operation "Apply" -}}
    {{- $onServer = true }}{{ $helmOwns = hasKey $fields "f:replicas" -}}
  {{- end -}}
{{- end -}}
{{- if not $onServer -}}
  {{- .spec.replicas -}}
{{- else if and $helmOwns (not $anotherOwns) -}}
  {{- $count := dict "apiVersion" "apps/v1" "kind" "StatefulSet" "metadata" (pick .metadata "name" "namespace") "spec" (pick .spec "replicas") -}}
  {{- fail (printf "only Helm owns the number of nodes, so Kubernetes would reset it to 1; hand it over to the autoscaler, and upgrade again: echo '%s' | kubectl apply --server-side --field-manager=autoscaler -f -" (toJson $count)) -}}
{{- end -}}
{{- end -}}

{{/* Fails if the Secret lacks a key that pods need to start. */}}
{{- define "teahouse.checkSecret" -}}
{{- with $secret := lookup "v1" "Secret" .Release.Namespace .Values.secret -}}
  {{- range $key := list "issuer.pem" "gateway.token" "operator.crt" "admin.token" -}}
    {{- if not (hasKey (default dict $secret.data) $key) -}}
      {{- fail (printf "the Secret %s has no %s: write it with deploy/k8s/secret.sh; an installation of 0.10.0 first needs the steps under \"From 0.10.0\" in deploy/k8s/README.md" $.Values.secret $key) -}}
    {{- end -}}
  {{- end -}}
{{- end -}}
{{- end -}}

{{/* Fails an upgrade that would leave too few nodes, or whose command has lost the values of earlier ones. */}}
{{- define "teahouse.checkUpgrade" -}}
{{- with lookup "apps/v1" "StatefulSet" .Release.Namespace "teahouse-node" -}}
  {{- $image := (first .spec.template.spec.containers).image -}}
  {{- $updates := ne $image (include "teahouse.image" $) -}}
  {{- if and $updates (not $.Values.image) -}}
    {{- fail (printf "this upgrade names no image, and would replace %s with the default: pass your values file, which \"helm get values %s -o yaml\" recreates" $image $.Release.Name) -}}
  {{- end -}}
  {{- $setting := "nodes.replicas" -}}
  {{- $given := $.Values.nodes.replicas -}}
  {{- $most := int ($given | default 3) -}}
  {{- with fromJson (include "teahouse.autoscaling" $) -}}
    {{- $setting = "nodes.autoscaling.maxReplicas" -}}
    {{- $given = $.Values.nodes.autoscaling.maxReplicas -}}
    {{- $most = int .maxReplicas -}}
  {{- end -}}
  {{- if lt $most (int .spec.replicas) -}}
    {{- if not $given -}}
      {{- fail (printf "this upgrade would stop some of the %d Teahouse nodes, because %s is not set: pass your values file" (int .spec.replicas) $setting) -}}
    {{- else if lt $most 3 -}}
      {{- fail "this upgrade would leave fewer than three Teahouse nodes, which a quorum needs to survive a failure" -}}
    {{- else if $updates -}}
      {{- fail (printf "this upgrade would stop Teahouse nodes while the others restart: change the image first, and lower %s afterwards" $setting) -}}
    {{- end -}}
  {{- end -}}
{{- end -}}
{{- end -}}
