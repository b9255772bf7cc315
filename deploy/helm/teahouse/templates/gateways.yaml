# Clients connect to stateless gateways. A stopping gateway notifies its clients and serves them until they have moved to another one.
apiVersion: v1
kind: Service
metadata:
  name: teahouse
  labels: {{ include "teahouse.labels" . }}
  {{- with .Values.service.annotations }}
  annotations: {{ toJson . }}
  {{- end }}
spec:
  {{- $type := include "teahouse.serviceType" . }}
  type: {{ $type }}
  {{- if ne $type "ClusterIP" }}
  externalTrafficPolicy: Local # preserves client addresses, which the per-address limits need
  {{- end }}
  {{- range $field := list "loadBalancerClass" "loadBalancerSourceRanges" }}
  {{- with get $.Values.service $field }}
  {{ $field }}: {{ toJson . }}
  {{- end }}
  {{- end }}
  selector: {app: teahouse-gateway}
  ports: [{name: game, port: {{ .Values.service.port }}, targetPort: 7700{{ with .Values.service.nodePort }}, nodePort: {{ . }}{{ end }}}]
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: teahouse-gateway, labels: {{ include "teahouse.labels" . }} }
spec:
  maxUnavailable: 1
  selector: {matchLabels: {app: teahouse-gateway}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: teahouse-gateway, labels: {{ include "teahouse.labels" . }} }
spec:
  replicas: {{ .Values.gateways.replicas }}
  strategy: {type: RollingUpdate, rollingUpdate: {maxUnavailable: 0, maxSurge: 1}}
  selector: {matchLabels: {app: teahouse-gateway}}
  template:
    {{- include "teahouse.pod" (list . .Values.gateways "teahouse-gateway" (list "kubernetes.io/hostname")) | nindent 4 }}
      terminationGracePeriodSeconds: 60
      containers:
        - name: gateway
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
            {{- if (.Values.tls).secret }}
            - --tls-cert=/tls/tls.crt
            - --tls-key=/tls/tls.key
            - --tls-only
            {{- end }}
            {{- if include "teahouse.tickets" . }}
            - --tls-tickets=/tickets/tls.tickets
            {{- end }}
            {{- include "teahouse.items" .Values.gateways.flags | indent 12 }}
          {{- with .Values.gateways.extraEnv }}
          env: {{ toJson . }}
          {{- end }}
          {{- with .Values.gateways.extraEnvFrom }}
          envFrom: {{ toJson . }}
          {{- end }}
          {{- include "teahouse.container" . | nindent 10 }}
          ports: [{name: game, containerPort: 7700}, {name: status, containerPort: 7780}]
          # The status port opens after the join, which waits for the nodes. A restart would only delay it.
          startupProbe: {httpGet: {path: /livez, port: status}, periodSeconds: 2, timeoutSeconds: 5, failureThreshold: 900}
          livenessProbe: {httpGet: {path: /livez, port: status}, periodSeconds: 10, timeoutSeconds: 5, failureThreshold: 6}
          readinessProbe: {httpGet: {path: /readyz, port: status}, periodSeconds: 2, timeoutSeconds: 5}
          resources: {{ toJson .Values.gateways.resources }}
          volumeMounts:
            - {name: credentials, mountPath: /credentials, readOnly: true}
            - {name: operator, mountPath: /keys, readOnly: true}
            - {name: data, mountPath: /data}
            {{- if (.Values.tls).secret }}
            - {name: tls, mountPath: /tls, readOnly: true}
            {{- end }}
            {{- if include "teahouse.tickets" . }}
            - {name: tickets, mountPath: /tickets, readOnly: true}
            {{- end }}
            {{- include "teahouse.items" .Values.gateways.extraVolumeMounts | indent 12 }}
      volumes:
        - name: credentials # gateways face the public, so they get no key that signs certificates or logins
          secret:
            secretName: {{ .Values.secret }}
            defaultMode: 0440
            items:
              - {key: gateway.token, path: gateway.token}
              - {key: session.pub, path: session.pub}
              - {key: registry.token, path: registry.token}
              - {key: status.token, path: status.token}
        - name: operator
          secret:
            secretName: {{ .Values.secret }}
            defaultMode: 0440
            items:
              - {key: operator.crt, path: operator/tls.crt}
              - {key: operator.key, path: operator/tls.key}
              - {key: operator-ca.crt, path: operator/ca.crt}
              - {key: admin.token, path: operator/admin.token}
        - {name: data, emptyDir: {medium: Memory, sizeLimit: 1Mi}}
        {{- if (.Values.tls).secret }}
        - {name: tls, secret: {secretName: {{ (.Values.tls).secret }}, defaultMode: 0440}}
        {{- end }}
        {{- if include "teahouse.tickets" . }}
        - {name: tickets, secret: {secretName: {{ .Values.secret }}, defaultMode: 0440, items: [{key: tls.tickets, path: tls.tickets}]}}
        {{- end }}
        {{- include "teahouse.items" .Values.gateways.extraVolumes | indent 8 }}
