# The nodes own the tables. Each has a persistent volume that must outlive its pod.
apiVersion: v1
kind: Service
metadata: {name: teahouse-node}
spec:
  clusterIP: None
  publishNotReadyAddresses: true # gateways join at this name, which a node answers before it is ready
  selector: {app: teahouse-node}
  ports: [{name: link, port: 7701}]
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: teahouse-node}
spec:
  maxUnavailable: 1 # a quorum is two of three replicas
  selector: {matchLabels: {app: teahouse-node}}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: teahouse-node}
spec:
  serviceName: teahouse-node
  replicas: 3 # set by kustomization.yaml
  podManagementPolicy: Parallel # new nodes do not wait for each other to be ready; updates still go one by one
  selector: {matchLabels: {app: teahouse-node}}
  template:
    metadata: {labels: {app: teahouse-node}}
    spec:
      automountServiceAccountToken: false
      enableServiceLinks: false
      terminationGracePeriodSeconds: 300 # a minute more than --stop-wait
      securityContext: {runAsNonRoot: true, runAsUser: 65532, runAsGroup: 65532, fsGroup: 65532, fsGroupChangePolicy: OnRootMismatch, seccompProfile: {type: RuntimeDefault}}
      topologySpreadConstraints:
        - {maxSkew: 1, topologyKey: topology.kubernetes.io/zone, whenUnsatisfiable: ScheduleAnyway, labelSelector: {matchLabels: {app: teahouse-node}}}
        - {maxSkew: 1, topologyKey: kubernetes.io/hostname, whenUnsatisfiable: ScheduleAnyway, labelSelector: {matchLabels: {app: teahouse-node}}}
      containers:
        - name: node
          image: teahouse
          imagePullPolicy: IfNotPresent
          # --expect is the number of nodes that bootstrap the cluster; it is ignored afterwards.
          command:
            - /bin/teahouse-node
            - --name=$(POD)
            - --keys=/credentials/..data
            - --db=file:/credentials/..data/db.dsn
            - --registry=teahouse://teahouse-registry:8500
            - --registry-token-file=/credentials/..data/registry.token
            - --data=/data/node
            - --expect=3
            - --link=0.0.0.0:7701
            - --advertise=$(POD_IP) # after a restart, DNS caches would answer the pod's name with its old address
            - --zone=$(ZONE) # spreads a shard's replicas over zones
            - --cores=$(MILLICORES)e-3 # the machine's other cores may belong to other pods
            - --status=0.0.0.0:7780
            - --status-token-file=/credentials/..data/status.token
          env:
            - {name: POD, valueFrom: {fieldRef: {fieldPath: metadata.name}}}
            - {name: POD_IP, valueFrom: {fieldRef: {fieldPath: status.podIP}}}
            - {name: MILLICORES, valueFrom: {resourceFieldRef: {resource: requests.cpu, divisor: 1m}}}
            - {name: TEAHOUSE_IDLE_AFTER_DRAIN, value: "true"}
            - {name: ZONE, valueFrom: {fieldRef: {fieldPath: "metadata.labels['topology.kubernetes.io/zone']"}}} # Kubernetes 1.35 and newer; empty before
          securityContext: {allowPrivilegeEscalation: false, readOnlyRootFilesystem: true, capabilities: {drop: [ALL]}}
          ports: [{name: link, containerPort: 7701}, {name: status, containerPort: 7780}]
          startupProbe: {httpGet: {path: /livez, port: status}, periodSeconds: 2, timeoutSeconds: 5, failureThreshold: 150}
          livenessProbe: {httpGet: {path: /livez, port: status}, periodSeconds: 10, timeoutSeconds: 5, failureThreshold: 6}
          readinessProbe: {httpGet: {path: /readyz, port: status}, periodSeconds: 2, timeoutSeconds: 5}
          resources: {requests: {cpu: "1", memory: 1Gi}, limits: {memory: 2Gi}}
          volumeMounts: [{name: credentials, mountPath: /credentials, readOnly: true}, {name: data, mountPath: /data}, {name: tmp, mountPath: /tmp}]
      volumes:
        - name: credentials # a node accepts the join token that is among its keys
          secret:
            secretName: teahouse-keys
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
  volumeClaimTemplates:
    - metadata: {name: data}
      spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 20Gi}}}
