# Service discovery. It stores nothing: play continues while it is down, and all processes register again within seconds.
apiVersion: v1
kind: Service
metadata: {name: teahouse-registry}
spec:
  selector: {app: teahouse-registry}
  ports: [{name: registry, port: 8500}]
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: teahouse-registry}
spec:
  replicas: 1
  strategy: {type: Recreate} # two instances would each know only part of the cluster
  selector: {matchLabels: {app: teahouse-registry}}
  template:
    metadata: {labels: {app: teahouse-registry}}
    spec:
      automountServiceAccountToken: false
      enableServiceLinks: false
      securityContext: {runAsNonRoot: true, runAsUser: 65532, runAsGroup: 65532, fsGroup: 65532, fsGroupChangePolicy: OnRootMismatch, seccompProfile: {type: RuntimeDefault}}
      containers:
        - name: registry
          image: teahouse
          imagePullPolicy: IfNotPresent
          command: [/bin/teahouse-local, registry, --keys=/credentials/..data, --token-file=/credentials/..data/registry.token, "--listen=0.0.0.0:8500"]
          securityContext: {allowPrivilegeEscalation: false, readOnlyRootFilesystem: true, capabilities: {drop: [ALL]}}
          ports: [{name: registry, containerPort: 8500}]
          readinessProbe: {tcpSocket: {port: registry}}
          resources: {requests: {cpu: 10m, memory: 32Mi}, limits: {cpu: 500m, memory: 128Mi}}
          volumeMounts: [{name: credentials, mountPath: /credentials, readOnly: true}]
      volumes:
        - name: credentials
          secret:
            secretName: teahouse-keys
            defaultMode: 0440
            items:
              - {key: issuer.pem, path: issuer.pem}
              - {key: registry.token, path: registry.token}
