#!/usr/bin/env bash
# A cluster with the default settings and TLS; messages that come back, through it and all proxies that are here; everything that strangers may try; a node joins
# and one leaves; a 20-second swarm, a node killed and started again meanwhile; then a disk is lost, and everything dies
# at once. The exit statuses of the bench tool are the verdict: its audits must be all zero.
set -euo pipefail
cd "$(dirname "$0")/../.."
dir=$(mktemp -d)
CGO_ENABLED=0 go build -trimpath -ldflags=-w -o "$dir/" ./... # all of it must build as releases do
state=$dir/state.json
"$dir/local" --tls --echo --listen 127.0.0.1:0 --state "$state" --data "$dir/data" >"$dir/local.log" 2>&1 </dev/null &
local=$!
swarm=
finish() {
  status=$?
  [ -z "$swarm" ] || kill "$swarm" 2>/dev/null || true
  kill "$local" 2>/dev/null && wait "$local" || true
  [ "$status" = 0 ] || cat "$dir/local.log"
  rm -rf "$dir"
}
trap finish EXIT
until grep -q '^Play: ' "$dir/local.log"; do
  kill -0 "$local"
  sleep 0.2
done
"$dir/bench" echo --state "$state" --connections 20 --duration 500ms
"$dir/bench" edge --load 20,20@200 --pairs 1 --duration 200ms # fails unless everything that was sent has come back
"$dir/bench" bots --state "$state" --ladder 1
"$dir/bench" login --players 8 --pace 20ms --duration 200ms --workers 2 --clients 40 --transport tls
"$dir/bench" attack --state "$state" --players 20 --size 30 --calm 3s --duration 2s
# Before the kills: they put a node on probation, and scaling waits for its end.
"$dir/bench" scale --state "$state" --players 40 --pace 20ms --plan 3,4,3 --calm 1s
"$dir/bench" swarm --state "$state" --players 100 --duration 20s --hurry --pace 20ms --proofs "$dir/proofs" &
swarm=$!
sleep 7
"$dir/local" kill node-2 --state "$state"
sleep 5
"$dir/local" start node-2 --state "$state"
wait "$swarm"
"$dir/bench" fair "$dir/proofs"
echo '{}' >"$dir/result.json" # each run that starts replaces the earlier result
"$dir/bench" swarm --state "$state" --players 20 --duration 3s --pace 0 --mode gomoku --json "$dir/result.json"
grep -q '"hands_finished"' "$dir/result.json"
address=$(sed -nE 's#^Play: https?://([^/ ]+).*#\1#p' "$dir/local.log")
for url in "ws://$address" {tls,wss}"://$address?ca=$dir/tls/authority.crt"; do
  "$dir/bench" reconnect --state "$state" --addr "$url" --times 5 --warmup 1
done
"$dir/bench" failover --state "$state" --addr "$url" --players 24 --pace 20ms --tries 1 # over wss, which has the layers of the other two
"$dir/bench" failover --state "$state" --players 60 --tries 1 --fault wipe --json "$dir/result.json"
grep -q '"wipe"' "$dir/result.json"
"$dir/bench" failover --state "$state" --players 60 --tries 1 --role all
