# Prepares a database for new nodes, after all old ones have stopped for good. See "Back up and restore" in README.md.
apiVersion: batch/v1
kind: Job
metadata: {name: teahouse-renew}
spec:
  backoffLimit: 0
  template:
    spec:
      restartPolicy: Never
      automountServiceAccountToken: false
      enableServiceLinks: false
      securityContext: {runAsNonRoot: true, runAsUser: 65532, runAsGroup: 65532, fsGroup: 65532, seccompProfile: {type: RuntimeDefault}}
      containers:
        - name: renew
          image: teahouse
          imagePullPolicy: IfNotPresent
          command: [/bin/teahouse-node, database, renew, "--db=file:/credentials/..data/db.dsn", --all-nodes-have-ended]
          securityContext: {allowPrivilegeEscalation: false, readOnlyRootFilesystem: true, capabilities: {drop: [ALL]}}
          resources: {requests: {cpu: 10m, memory: 32Mi}, limits: {cpu: 500m, memory: 256Mi}}
          volumeMounts: [{name: credentials, mountPath: /credentials, readOnly: true}]
      volumes:
        - {name: credentials, secret: {secretName: teahouse-keys, defaultMode: 0440, optional: true, items: [{key: db.dsn, path: db.dsn}, {key: db.ca, path: db.ca}]}}
