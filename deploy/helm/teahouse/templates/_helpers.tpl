{{/* Non-empty if the gateways can share ticket keys. A Secret made by an earlier release has none, and must not block an upgrade. */}}
{{- define "teahouse.tickets" -}}
{{- if .Values.tls.secret -}}
{{- $keys := lookup "v1" "Secret" .Release.Namespace .Values.secret -}}
{{- if or (not $keys) (hasKey (default dict $keys.data) "tls.tickets") }}yes{{ end -}}
{{- end -}}
{{- end -}}
