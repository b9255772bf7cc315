{{- $role := .Values.registry | default dict -}}
# Service discovery. It stores nothing: play continues while it is down, and all processes register again within seconds.
apiVersion: v1
kind: Service
metadata:
  name: teahouse-registry
  labels: {{ include "teahouse.labels" . }}
  {{- with $role.serviceAnnotations }}
  annotations: {{ toJson . }}
  {{- end }}
spec:
  selector: {app: teahouse-registry}
  ports: [{name: registry, port: 8500}]
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: teahouse-registry, labels: {{ include "teahouse.labels" . }} }
spec:
  replicas: 1
  strategy: {type: Recreate} # two instances would each know only part of the cluster
  selector: {matchLabels: {app: teahouse-registry}}
  template:
    {{- include "teahouse.pod" (list . $role "teahouse-registry" (list)) | nindent 4 }}
      containers:
        - name: registry
          command:
            - /bin/teahouse-local
            - registry
            - --keys=/credentials/..data
            - --token-file=/credentials/..data/registry.token
            - --listen=0.0.0.0:8500
            {{- include "teahouse.items" $role.flags | indent 12 }}
          {{- with $role.extraEnv }}
          env: {{ toJson . }}
          {{- end }}
          {{- with $role.extraEnvFrom }}
          envFrom: {{ toJson . }}
          {{- end }}
          {{- include "teahouse.container" . | nindent 10 }}
          ports: [{name: registry, containerPort: 8500}]
          readinessProbe: {tcpSocket: {port: registry}}
          resources: {{ include "teahouse.smallResources" $role.resources }}
          volumeMounts:
            - {name: credentials, mountPath: /credentials, readOnly: true}
            {{- include "teahouse.items" $role.extraVolumeMounts | indent 12 }}
      volumes:
        - name: credentials
          secret:
            secretName: {{ .Values.secret }}
            defaultMode: 0440
            items:
              - {key: issuer.pem, path: issuer.pem}
              - {key: registry.token, path: registry.token}
        {{- include "teahouse.items" $role.extraVolumes | indent 8 }}
