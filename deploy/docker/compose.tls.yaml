# Adds TLS for clients. TLS_DIR is the absolute path of a directory with tls.crt and tls.key, owned by user 65532, key mode 0600:
#
#   TLS_DIR=/etc/teahouse/tls docker compose -f deploy/docker/compose.yaml -f deploy/docker/compose.tls.yaml up --build --wait
#
# The gateways share their session ticket keys, so a client can resume at either one without a full handshake. Each "up" rotates
# the keys; so does "run --rm tickets", which should run daily.
x-tls: &tls
  environment: {TEAHOUSE_TLS_CERT: /tls/tls.crt, TEAHOUSE_TLS_KEY: /tls/tls.key, TEAHOUSE_TLS_TICKETS: /keys/cluster/tls.tickets}
  volumes: ["${TLS_DIR:?set TLS_DIR to the directory with tls.crt and tls.key}:/tls:ro"]
  depends_on: {tickets: {condition: service_completed_successfully}}

services:
  tickets:
    image: teahouse
    command: [/bin/teahouse-local, tickets, /keys/cluster/tls.tickets]
    depends_on: {keys: {condition: service_completed_successfully}}
    volumes: ["keys:/keys"]
  gateway-1: *tls
  gateway-2: *tls
