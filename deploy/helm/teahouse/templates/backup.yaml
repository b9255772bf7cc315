{{- $backup := .Values.backup | default dict -}}
# The nightly backup, to a volume that is not part of the release, so that uninstalling keeps it. It shares the nodes' settings.
apiVersion: batch/v1
kind: CronJob
metadata: {name: teahouse-backup, labels: {{ include "teahouse.labels" . }} }
spec:
  schedule: {{ $backup.schedule | default "30 4 * * *" | quote }}
  concurrencyPolicy: Forbid
  {{- if $backup.suspend }}
  suspend: true
  {{- end }}
  jobTemplate:
    spec:
      backoffLimit: 9 # repeats a failed run for about half an hour
      activeDeadlineSeconds: 82800 # one that hangs, or has no volume, must fail before the next is due
      template:
        {{- include "teahouse.pod" (list . (pick .Values.nodes "podLabels" "podAnnotations" "nodeSelector" "tolerations") "teahouse-backup" nil) | nindent 8 }}
          restartPolicy: Never
          containers:
            - name: backup
              command:
                - /bin/teahouse-node
                - --keys=/credentials/..data
                - --db=file:/credentials/..data/db.dsn
                - --registry=teahouse://teahouse-registry:8500
                - --registry-token-file=/credentials/..data/registry.token
                {{- $shared := "^--(archive|config|db|registry|registry-token-file)" }}
                {{- $previous := "" }}
                {{- range .Values.nodes.flags }}
                {{- if or (regexMatch (print $shared "(=|$)") .) (regexMatch (print $shared "$") $previous) }}
                - {{ toJson . }}
                {{- end }}
                {{- $previous = . }}
                {{- end }}
              args: [backup, /data/backups]
              {{- with .Values.nodes.extraEnv }}
              env: {{ toJson . }}
              {{- end }}
              {{- with .Values.nodes.extraEnvFrom }}
              envFrom: {{ toJson . }}
              {{- end }}
              {{- include "teahouse.container" . | nindent 14 }}
              resources: {{ with $backup.resources }}{{ toJson . }}{{ else }}{requests: {cpu: 100m, memory: 128Mi}, limits: {memory: 1Gi}}{{ end }}
              volumeMounts:
                - {name: credentials, mountPath: /credentials, readOnly: true}
                - {name: data, mountPath: /data}
                - {name: tmp, mountPath: /tmp}
                {{- include "teahouse.items" .Values.nodes.extraVolumeMounts | indent 16 }}
          volumes:
            - name: credentials
              secret:
                secretName: {{ .Values.secret }}
                defaultMode: 0440
                optional: true # for db.ca
                items:
                  - {key: issuer.pem, path: issuer.pem}
                  - {key: db.dsn, path: db.dsn}
                  - {key: db.ca, path: db.ca}
                  - {key: registry.token, path: registry.token}
            - {name: tmp, emptyDir: {}}
            - {name: data, persistentVolumeClaim: {claimName: teahouse-backup}}
            {{- include "teahouse.items" .Values.nodes.extraVolumes | indent 12 }}
