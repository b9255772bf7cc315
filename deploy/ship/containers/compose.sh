# The scenarios for Docker Compose. Each starts its own cluster and removes it.

compose() { docker compose -f deploy/docker/compose.yaml "$@"; }
compose_guide() { guide deploy/docs/en/guides/deployment.md "Docker Compose" "$1"; }
game_guide() { guide deploy/docs/en/guides/deployment.md Containers "$1"; }
compose_stand_ins() { stand_in "$@" mariadb redis consul seaweedfs prometheus grafana; }
container_address() { docker inspect --format '{{range .NetworkSettings.Networks}}{{.IPAddress}}{{end}}' "teahouse-$1-1"; }

# aim_at_compose [SCHEME] points the swarm at both gateways.
aim_at_compose() {
  target=(--addr "${1-}127.0.0.1:7700,${1-}127.0.0.1:7701" --db "mysql:teahouse:teahouse@tcp($(container_address database):3306)/teahouse?ssl-mode=REQUIRED")
}

scenario_compose() { # the guide, a killed node, and a new gateway container while Consul is down
  compose_stand_ins golang
  compose_guide 1
  aim_at_compose
  compose_guide 2
  check_admin
  check_dashboard
  prints '^drwxrwxrwt' tmp_mode teahouse

  start_swarm "$connected"
  compose kill node-2
  await prints 'node-2 .*silent' admin members
  compose start node-2
  await compose exec -T node-2 teahouse-local ready 127.0.0.1:7780
  audit

  check_monitoring
  check_start_without_consul
  compose_guide 4
}

check_start_without_consul() {
  compose kill consul gateway-1
  compose up --detach --no-deps --force-recreate gateway-1
  await prints node-3 admin members
}

tmp_mode() {
  local container
  container=$(docker create "$1")
  docker cp "$container:/tmp" - | tar -tv
  docker rm "$container" >/dev/null
}

check_dashboard() {
  local token nodes=http://127.0.0.1:7710/admin/api/v1/dashboard/nodes.csv
  token=$(compose_guide 3 | tail -n 1)
  prints '<html' curl -fsS http://127.0.0.1:7710/
  refused 401 curl -fsS "$nodes"
  await prints node-3 curl -fsS -H "Authorization: Bearer $token" "$nodes"
}

# check_monitoring has Prometheus evaluate every expression of the alerts and of Grafana's dashboard, and look up the metrics in them.
check_monitoring() {
  local api expression
  api=http://$(container_address prometheus):9090/api/v1
  await prints '"5"\]' curl -fsS "$api/query" --data-urlencode 'query=sum(up)'
  curl -fsS "$api/rules" | jq -r '.data.groups[].rules[].query' >"$box/expressions"
  jq -r '.panels[].targets[]?.expr | gsub("\\$__rate_interval"; "1m")' deploy/monitoring/dashboard.json >>"$box/expressions"
  [ "$(wc -l <"$box/expressions")" -ge 35 ]
  while read -r expression; do
    prints '"status":"success"' curl -sS "$api/query" --data-urlencode "query=$expression"
  done <"$box/expressions"
  await all_metrics_exist "$api"
}

all_metrics_exist() {
  local exported
  exported=$(curl -fsS "$1/label/__name__/values" | jq -r '.data[]') || return
  # The first exception appears once a gateway has sent a client away, and the second only with TLS.
  ! grep -oE '\b(teahouse|go|process)_[a-z0-9_]+' "$box/expressions" | grep -vxF -e "$exported" \
    -e teahouse_clients_byes_total -e teahouse_public_certificate_until_timestamp_seconds
}

# build_game LANGUAGE makes the image mygame of a project from "local new".
build_game() {
  rm -rf ../mygame
  cp -a "../$1" ../mygame
  game_guide 1
}

quiz=(--queue quiz --mode quiz --players 12 --pace 100ms)

# play_game ADDRESS checks that the gateway at the address serves the project's page, and plays the game.
play_game() {
  curl -fsS "http://$1/page.js" | cmp - ../mygame/web/page.js
  play "${quiz[@]}"
}

scenario_compose_games() { # a JavaScript game is added to a running cluster, and a Python game starts a new one
  local language
  compose_stand_ins golang node python
  compose_guide 1
  compose_guide 2
  for language in javascript python; do
    build_game $language
    game_guide 2
    [ $language != javascript ] || game_guide 4
    aim_at_compose
    play_game 127.0.0.1:7700
    compose_guide 4
  done
}

scenario_compose_image() { # a Go game on the image that deploy/ship makes, with TLS, and a drained node
  compose_stand_ins
  docker load -i "$input/teahouse.tar"
  prints '^drwxrwxrwt' tmp_mode teahouse
  docker build -t mygame ../go
  make_certificate "$box/compose-tls" 127.0.0.1
  chown -R 65532 "$box/compose-tls"
  GAME_IMAGE=mygame TLS_DIR=$box/compose-tls compose -f deploy/docker/compose.tls.yaml up --no-build --wait
  compose_guide 2
  aim_at_compose tls://
  SSL_CERT_FILE=$box/compose-tls/tls.crt start_swarm "$connected" "${quiz[@]}"
  admin drain node-3 --shrink --wait
  await refused 'drained: ' compose exec -T node-3 teahouse-local ready 127.0.0.1:7780
  audit
  prints '^running 0$' docker inspect --format '{{.State.Status}} {{.RestartCount}}' teahouse-node-3-1
  TLS_DIR=$box/compose-tls compose -f deploy/docker/compose.tls.yaml down --volumes
}
