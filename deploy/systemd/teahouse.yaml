# Settings for one of several machines. Each program reads "all" and its own section. README.md replaces FIRST and THIS with
# addresses. To list all settings: teahouse-node --print-config
all:
  registry: teahouse://FIRST:8500
node:
  certs: /etc/teahouse/node
  registry-token-file: /etc/teahouse/node/registry.token
  token-key-file: /etc/teahouse/node/session.key
  expect: 3
  db: file:/etc/teahouse/node/db.dsn
  data: /var/lib/teahouse-node
  link: THIS:7701
  status: THIS:7780
  status-token-file: /etc/teahouse/node/status.token
gateway:
  certs: /etc/teahouse/gateway
  registry-token-file: /etc/teahouse/gateway/registry.token
  token-public-file: /etc/teahouse/gateway/session.pub
  known-nodes: /var/lib/teahouse-gateway/known-nodes.json
  listen: 0.0.0.0:7700
  status: THIS:7781
  status-token-file: /etc/teahouse/gateway/status.token
  admin: 127.0.0.1:7710
  admin-cert: /etc/teahouse/admin
  drain-delay: 5s
  drain: 60s
  # For TLS, enable all three. The ticket keys are the same on every gateway, so clients can resume at any of them.
  # tls-cert: [/etc/teahouse/public/tls.crt]
  # tls-key: [/etc/teahouse/public/tls.key]
  # tls-tickets: /etc/teahouse/gateway/tls.tickets
