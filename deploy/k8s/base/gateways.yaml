# Clients connect to stateless gateways. A stopping gateway notifies its clients and serves them until they have moved to another one.
apiVersion: v1
kind: Service
metadata: {name: teahouse}
spec:
  type: ClusterIP # logins are in plaintext; the overlay ../tls encrypts and exposes them
  selector: {app: teahouse-gateway}
  ports: [{name: game, port: 7700, targetPort: 7700}]
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: teahouse-gateway}
spec:
  maxUnavailable: 1
  selector: {matchLabels: {app: teahouse-gateway}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: teahouse-gateway}
spec:
  replicas: 2
  strategy: {type: RollingUpdate, rollingUpdate: {maxUnavailable: 0, maxSurge: 1}}
  selector: {matchLabels: {app: teahouse-gateway}}
  template:
    metadata: {labels: {app: teahouse-gateway}}
    spec:
      automountServiceAccountToken: false
      enableServiceLinks: false
      terminationGracePeriodSeconds: 60
      securityContext: {runAsNonRoot: true, runAsUser: 65532, runAsGroup: 65532, fsGroup: 65532, fsGroupChangePolicy: OnRootMismatch, seccompProfile: {type: RuntimeDefault}}
      topologySpreadConstraints:
        - {maxSkew: 1, topologyKey: kubernetes.io/hostname, whenUnsatisfiable: ScheduleAnyway, labelSelector: {matchLabels: {app: teahouse-gateway}}}
      containers:
        - name: gateway
          image: teahouse
          imagePullPolicy: IfNotPresent
          command:
            - /bin/teahouse-gateway
            - --join=teahouse-node
            - --join-token-file=/credentials/..data/gateway.token
            - --data=/data/gateway
            - --token-public-file=/credentials/..data/session.pub # follows a rotation, unlike the copy that a gateway gets when it joins
            - --registry=teahouse://teahouse-registry:8500
            - --registry-token-file=/credentials/..data/registry.token
            - --listen=0.0.0.0:7700
            - --status=0.0.0.0:7780
            - --status-token-file=/credentials/..data/status.token
            - --admin=127.0.0.1:7710 # for kubectl exec and port-forward
            - --admin-cert=/keys/operator
            - --drain-delay=5s # time for load balancers to see that it is not ready
            - --drain=40s
          securityContext: {allowPrivilegeEscalation: false, readOnlyRootFilesystem: true, capabilities: {drop: [ALL]}}
          ports: [{name: game, containerPort: 7700}, {name: status, containerPort: 7780}]
          # The status port opens after the join, which waits for the nodes. A restart would only delay it.
          startupProbe: {httpGet: {path: /livez, port: status}, periodSeconds: 2, timeoutSeconds: 5, failureThreshold: 900}
          livenessProbe: {httpGet: {path: /livez, port: status}, periodSeconds: 10, timeoutSeconds: 5, failureThreshold: 6}
          readinessProbe: {httpGet: {path: /readyz, port: status}, periodSeconds: 2, timeoutSeconds: 5}
          resources: {requests: {cpu: 500m, memory: 256Mi}, limits: {memory: 1Gi}}
          volumeMounts: [{name: credentials, mountPath: /credentials, readOnly: true}, {name: operator, mountPath: /keys, readOnly: true}, {name: data, mountPath: /data}]
      volumes:
        - name: credentials # gateways face the public, so they get no key that signs certificates or logins
          secret:
            secretName: teahouse-keys
            defaultMode: 0440
            items:
              - {key: gateway.token, path: gateway.token}
              - {key: session.pub, path: session.pub}
              - {key: registry.token, path: registry.token}
              - {key: status.token, path: status.token}
        - name: operator
          secret:
            secretName: teahouse-keys
            defaultMode: 0440
            items:
              - {key: operator.crt, path: operator/tls.crt}
              - {key: operator.key, path: operator/tls.key}
              - {key: operator-ca.crt, path: operator/ca.crt}
              - {key: admin.token, path: operator/admin.token}
        - {name: data, emptyDir: {medium: Memory, sizeLimit: 1Mi}}
