# The nightly backup, to a volume that is not part of this base, so that deleting the base keeps it. ../job.sh runs restores in the same pod.
apiVersion: batch/v1
kind: CronJob
metadata: {name: teahouse-backup}
spec:
  schedule: "30 4 * * *"
  concurrencyPolicy: Forbid
  jobTemplate:
    spec:
      backoffLimit: 9 # repeats a failed run for about half an hour
      activeDeadlineSeconds: 82800 # one that hangs, or has no volume, must fail before the next is due
      template:
        metadata: {labels: {app: teahouse-backup}}
        spec:
          automountServiceAccountToken: false
          enableServiceLinks: false
          restartPolicy: Never
          securityContext: {runAsNonRoot: true, runAsUser: 65532, runAsGroup: 65532, fsGroup: 65532, fsGroupChangePolicy: OnRootMismatch, seccompProfile: {type: RuntimeDefault}}
          containers:
            - name: backup
              image: teahouse
              imagePullPolicy: IfNotPresent
              command: # if you give the nodes another --archive, --db or --registry, add it here too
                - /bin/teahouse-node
                - --keys=/credentials/..data
                - --db=file:/credentials/..data/db.dsn
                - --registry=teahouse://teahouse-registry:8500
                - --registry-token-file=/credentials/..data/registry.token
              args: [backup, /data/backups]
              securityContext: {allowPrivilegeEscalation: false, readOnlyRootFilesystem: true, capabilities: {drop: [ALL]}}
              resources: {requests: {cpu: 100m, memory: 128Mi}, limits: {memory: 1Gi}}
              volumeMounts: [{name: credentials, mountPath: /credentials, readOnly: true}, {name: data, mountPath: /data}, {name: tmp, mountPath: /tmp}]
          volumes:
            - name: credentials
              secret:
                secretName: teahouse-keys
                defaultMode: 0440
                optional: true # for db.ca
                items:
                  - {key: issuer.pem, path: issuer.pem}
                  - {key: db.dsn, path: db.dsn}
                  - {key: db.ca, path: db.ca}
                  - {key: registry.token, path: registry.token}
            - {name: tmp, emptyDir: {}}
            - {name: data, persistentVolumeClaim: {claimName: teahouse-backup}}
