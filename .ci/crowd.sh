#!/usr/bin/env bash
# Plays through a killed node and a rolling restart: bash .ci/crowd.sh BIN DIR PLAYERS
# BIN holds the programs local and bench. DIR gets the cluster's data, the logs and the merged result, swarm.json.
# It fails unless the audit is clean and no player has lost a connection.
set -euo pipefail
bin=$1 dir=$2 players=$3
source "$(dirname "$0")/cluster.sh"

# No process needs more than 20,000 open files. Beyond 10,000 players, a slower pace keeps the rate of moves within two cores.
swarms=$(((players + 14999) / 15000)) gateways=$(((players + 9999) / 10000))
pace=$((players > 10000 ? players * 2 / 5 : 4000))ms
# A player thinks for at most half of a prompt's limit, so a slow pace needs longer turns than mahjong's 15 s.
cat >"$dir/queues.json" <<'END'
{"queues": [{"name": "bench", "hands": [1], "turn_limit": "40s", "modes": [{"name": "xuezhan", "game": "mahjong", "rules": {"min_claim_ms": 0}}]}]}
END

start "$dir" --queues "$dir/queues.json" --gateways "$gateways"
results=()

# The swarms arrive one after another, so that few tables are shared and have to be audited twice.
# With GOGC they trade memory for fewer collections, each of which holds up all their players while the cores are busy.
for ((i = 1; i <= swarms; i++)); do
  : >"$dir/swarm-$i.log"
  GOGC=200 "$bin/bench" swarm "${state[@]}" --players $((players * i / swarms - players * (i - 1) / swarms)) --arrival-rate 1000 --pace "$pace" \
    --seed "$i" --from "127.$i.0.0/20" --duration 1h --grace 10m --json "$dir/swarm-$i.json" >"$dir/swarm-$i.log" 2>&1 </dev/null &
  running+=($!) results+=("$dir/swarm-$i.json")
  await $! "$dir/swarm-$i.log" 's left'
done
sleep 5

crash node-1 5
sleep 5
"$bin/local" upgrade "${state[@]}"
sleep 3

kill -TERM "${running[@]}" # they play the open hands to their end, then audit them
status=0
for swarm in "${running[@]}"; do
  wait "$swarm" || status=$?
done
running=()
"$bin/bench" report "${results[@]}" --json "$dir/swarm.json" --threshold disconnects=0
exit "$status"
