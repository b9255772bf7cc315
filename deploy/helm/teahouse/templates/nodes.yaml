# The nodes own the tables. Each has a persistent volume that must outlive its pod.
apiVersion: v1
kind: Service
metadata:
  name: teahouse-node
  labels: {{ include "teahouse.labels" . }}
  {{- with .Values.nodes.serviceAnnotations }}
  annotations: {{ toJson . }}
  {{- end }}
spec:
  clusterIP: None
  publishNotReadyAddresses: true # gateways join at this name, which a node answers before it is ready
  selector: {app: teahouse-node}
  ports: [{name: link, port: 7701}]
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: teahouse-node, labels: {{ include "teahouse.labels" . }} }
spec:
  maxUnavailable: 1 # a quorum is two of three replicas
  selector: {matchLabels: {app: teahouse-node}}
---
apiVersion: apps/v1
kind: StatefulSet
{{- include "teahouse.checkSecret" . }}
{{- include "teahouse.checkUpgrade" . }}
metadata: {name: teahouse-node, labels: {{ include "teahouse.labels" . }} }
spec:
  serviceName: teahouse-node
  {{- with include "teahouse.replicas" . }}
  replicas: {{ . }}
  {{- end }}
  podManagementPolicy: Parallel # new nodes do not wait for each other to be ready; updates still go one by one
  selector: {matchLabels: {app: teahouse-node}}
  template:
    {{- include "teahouse.pod" (list . .Values.nodes "teahouse-node" (list "topology.kubernetes.io/zone" "kubernetes.io/hostname")) | nindent 4 }}
      terminationGracePeriodSeconds: {{ .Values.nodes.terminationGracePeriodSeconds | default 300 }}
      containers:
        - name: node
          # --expect is the number of nodes that bootstrap the cluster; it is ignored afterwards.
          command:
            - /bin/teahouse-node
            - --name=$(POD)
            - --keys=/credentials/..data
            - --db=file:/credentials/..data/db.dsn
            - --registry=teahouse://teahouse-registry:8500
            - --registry-token-file=/credentials/..data/registry.token
            - --data=/data/node
            - --expect={{ .Values.nodes.expect }}
            - --link=0.0.0.0:7701
            - --advertise=$(POD_IP) # after a restart, DNS caches would answer the pod's name with its old address
            - --zone=$(ZONE) # spreads a shard's replicas over zones
            - --cores=$(MILLICORES)e-3 # the machine's other cores may belong to other pods
            - --status=0.0.0.0:7780
            - --status-token-file=/credentials/..data/status.token
            {{- with fromJson (include "teahouse.autoscaling" .) }}
            {{- if lt (int .nodeConnections) 16 }}
            - --db-connections={{ .nodeConnections }} # below the default, so that the most nodes fit the database's limit
            {{- end }}
            {{- end }}
            {{- include "teahouse.items" .Values.nodes.flags | indent 12 }}
          env:
            - {name: POD, valueFrom: {fieldRef: {fieldPath: metadata.name}}}
            - {name: POD_IP, valueFrom: {fieldRef: {fieldPath: status.podIP}}}
            - {name: MILLICORES, valueFrom: {resourceFieldRef: {resource: requests.cpu, divisor: 1m}}}
            - {name: TEAHOUSE_IDLE_AFTER_DRAIN, value: "true"}
            - {name: ZONE, valueFrom: {fieldRef: {fieldPath: "metadata.labels['topology.kubernetes.io/zone']"}}} # Kubernetes 1.35 and newer; empty before
            {{- include "teahouse.items" .Values.nodes.extraEnv | indent 12 }}
          {{- with .Values.nodes.extraEnvFrom }}
          envFrom: {{ toJson . }}
          {{- end }}
          {{- include "teahouse.container" . | nindent 10 }}
          ports: [{name: link, containerPort: 7701}, {name: status, containerPort: 7780}]
          startupProbe: {httpGet: {path: /livez, port: status}, periodSeconds: 2, timeoutSeconds: 5, failureThreshold: 150}
          livenessProbe: {httpGet: {path: /livez, port: status}, periodSeconds: 10, timeoutSeconds: 5, failureThreshold: 6}
          readinessProbe: {httpGet: {path: /readyz, port: status}, periodSeconds: 2, timeoutSeconds: 5}
          resources: {{ toJson .Values.nodes.resources }}
          volumeMounts:
            - {name: credentials, mountPath: /credentials, readOnly: true}
            - {name: data, mountPath: /data}
            - {name: tmp, mountPath: /tmp}
            {{- include "teahouse.items" .Values.nodes.extraVolumeMounts | indent 12 }}
      volumes:
        - name: credentials # a node accepts the join token that is among its keys
          secret:
            secretName: {{ .Values.secret }}
            defaultMode: 0440
            optional: true # for db.ca
            items:
              - {key: issuer.pem, path: issuer.pem}
              - {key: gateway.token, path: gateway.token}
              - {key: session.key, path: session.key}
              - {key: session.pub, path: session.pub}
              - {key: db.dsn, path: db.dsn}
              - {key: db.ca, path: db.ca}
              - {key: registry.token, path: registry.token}
              - {key: status.token, path: status.token}
        - {name: tmp, emptyDir: {medium: Memory, sizeLimit: 64Mi}} # cluster-autoscaler evicts no pod that has one on disk
        {{- include "teahouse.items" .Values.nodes.extraVolumes | indent 8 }}
  volumeClaimTemplates:
    - metadata: {name: data}
      spec:
        accessModes: [ReadWriteOnce]
        {{- with .Values.nodes.storageClass }}
        storageClassName: {{ . }}
        {{- end }}
        resources: {requests: {storage: {{ .Values.nodes.storage }}}}
