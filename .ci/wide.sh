#!/usr/bin/env bash
# Plays on many nodes through a kill, an added node, a drain and a rolling restart: bash .ci/wide.sh BIN DIR NODES
# BIN holds the programs local and bench. DIR gets the cluster's data, the logs and the result, swarm.json.
# It fails unless the audit is clean, no player has lost a connection, and hands have finished after every step.
set -euo pipefail
bin=$1 dir=$2 nodes=$3
source "$(dirname "$0")/cluster.sh"

# recovered STEP waits until the cluster is balanced, and then until the swarm has finished another hand.
recovered() {
  local before deadline=$((SECONDS + 600))
  balanced
  before=$(hands)
  until (($(hands) > before)); do
    { ((SECONDS < deadline)) && kill -0 "${running[0]}"; } || { echo "no hand has finished after $1"; return 1; }
    sleep 1
  done
  echo "playing after $1, at $SECONDS s"
}

# hands prints the number of finished hands in the swarm's last progress line.
hands() { awk 'match($0, /[0-9]+ hands/) { last = substr($0, RSTART) } END { print last + 0 }' "$dir/swarm.log"; }

start "$dir" --nodes "$nodes" --gateways 4
balanced
: >"$dir/swarm.log"
"$bin/bench" swarm "${state[@]}" --players $((8 * nodes)) --pace 300ms --duration 0 --hurry --grace 10m --json "$dir/swarm.json" >"$dir/swarm.log" 2>&1 </dev/null &
running=($!)
recovered "the start"

crash node-1 5
recovered "the kill"
"$bin/local" add "${state[@]}"
recovered "the added node"
"$bin/local" drain node-2 --wait "${state[@]}"
recovered "the drain"
"$bin/local" upgrade "${state[@]}"
recovered "the rolling restart"

kill -TERM "${running[0]}" # the swarm plays the open hands to their end, then audits them
status=0
wait "${running[0]}" || status=$?
running=()
"$bin/bench" report "$dir/swarm.json" --threshold disconnects=0
exit "$status"
