# Settings for a single server; see deploy/docs/en/guides/one-server.md. To list all settings: teahouse-gateway --print-config
all:
  registry: teahouse://127.0.0.1:8500
node:
  certs: /etc/teahouse/node-1
  registry-token-file: /etc/teahouse/node-1/registry.token
  token-key-file: /etc/teahouse/node-1/session.key
  expect: 1
  db: sqlite:/var/lib/teahouse-node/teahouse.db
  data: /var/lib/teahouse-node/data
  archive: folder:/var/lib/teahouse-node/objects
gateway:
  certs: /etc/teahouse/gateway-1
  registry-token-file: /etc/teahouse/gateway-1/registry.token
  token-public-file: /etc/teahouse/gateway-1/session.pub
  known-nodes: /var/lib/teahouse-gateway/known-nodes.json
  domain: [play.example.org]
  acme-folder: /var/lib/teahouse-gateway/acme
  tls-only: true
  admin: 127.0.0.1:7710
  admin-cert: /etc/teahouse/operator
