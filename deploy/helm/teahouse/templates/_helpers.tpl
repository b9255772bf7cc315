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

{{/* The fields that all init containers share. */}}
{{- define "teahouse.initContainer" -}}
{{ include "teahouse.container" . }}
resources: {{ include "teahouse.smallResources" .Values.initResources }}
volumeMounts: [{name: secrets, mountPath: /secrets, readOnly: true}, {name: keys, mountPath: /keys}]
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

{{/* Fails an upgrade that would delete an undrained node, or whose command has lost the values of earlier ones. */}}
{{- define "teahouse.checkUpgrade" -}}
{{- with lookup "apps/v1" "StatefulSet" .Release.Namespace "teahouse-node" -}}
  {{- $running := int .spec.replicas -}}
  {{- $wanted := int ($.Values.nodes.replicas | default 3) -}}
  {{- if lt $wanted $running -}}
    {{- $confirmed := and $.Values.nodes.replicas (eq (int $.Values.nodes.scaleDownFrom) $running) -}}
    {{- if not $confirmed -}}
      {{- fail (printf "this upgrade would delete Teahouse nodes: pass your values file with nodes.replicas=%d; or drain the nodes, lower nodes.replicas and set nodes.scaleDownFrom=%d" $running $running) -}}
    {{- end -}}
    {{- range $ordinal := untilStep $wanted $running 1 -}}
      {{- $pod := printf "teahouse-node-%d" $ordinal -}}
      {{- range dig "status" "conditions" list (lookup "v1" "Pod" $.Release.Namespace $pod) -}}
        {{- if and (eq .type "Ready") (eq .status "True") -}}
          {{- fail (printf "this upgrade would delete Teahouse nodes that are not drained: run \"admin drain %s --wait\", and wait until its pod is no longer ready" $pod) -}}
        {{- end -}}
      {{- end -}}
    {{- end -}}
  {{- end -}}
  {{- $image := (first .spec.template.spec.containers).image -}}
  {{- if and (not $.Values.image) (ne $image (include "teahouse.image" $)) -}}
    {{- fail (printf "this upgrade names no image, and would replace %s with the default: pass your values file, which \"helm get values %s -o yaml\" recreates" $image $.Release.Name) -}}
  {{- end -}}
{{- end -}}
{{- end -}}
