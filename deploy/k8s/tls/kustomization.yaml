# The base behind a load balancer, with TLS for clients on port 443. Needs the certificate in the Secret play-tls, and tls.tickets in teahouse-keys.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources: [../base]
patches:
  - target: {kind: Service, name: teahouse}
    patch: |
      - {op: replace, path: /spec/ports/0/port, value: 443}
      - {op: replace, path: /spec/type, value: LoadBalancer}
      - {op: add, path: /spec/externalTrafficPolicy, value: Local} # preserves client addresses, which the per-address limits need
  - target: {kind: Deployment, name: teahouse-gateway}
    patch: |
      - {op: add, path: /spec/template/spec/containers/0/command/-, value: --tls-cert=/tls/tls.crt}
      - {op: add, path: /spec/template/spec/containers/0/command/-, value: --tls-key=/tls/tls.key}
      - {op: add, path: /spec/template/spec/containers/0/command/-, value: --tls-only}
      - {op: add, path: /spec/template/spec/containers/0/command/-, value: --tls-tickets=/tickets/tls.tickets}
      - {op: add, path: /spec/template/spec/containers/0/volumeMounts/-, value: {name: tls, mountPath: /tls, readOnly: true}}
      - {op: add, path: /spec/template/spec/containers/0/volumeMounts/-, value: {name: tickets, mountPath: /tickets, readOnly: true}}
      - {op: add, path: /spec/template/spec/volumes/-, value: {name: tls, secret: {secretName: play-tls, defaultMode: 0440}}}
      - {op: add, path: /spec/template/spec/volumes/-, value: {name: tickets, secret: {secretName: teahouse-keys, defaultMode: 0440, items: [{key: tls.tickets, path: tls.tickets}]}}}
