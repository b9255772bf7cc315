#!/usr/bin/env bash
# Plays through a killed node, a rolling restart and a killed gateway: bash .ci/crowd.sh BIN DIR PLAYERS [nodes|gateway]
# BIN holds the programs local and bench. DIR gets the cluster's data, the logs and the merged result, swarm.json.
# The audit must be clean, and the first two faults must cost no connection. After the third, all players must return and have lost no turn.
# "nodes" omits the third fault. "gateway" omits the first two, and leaves the hands unfinished.
set -euo pipefail
bin=$1 dir=$2 players=$3 only=${4-}
[[ $only =~ ^(|nodes|gateway)$ ]] || { echo "crowd.sh: $only is neither nodes nor gateway" >&2; exit 2; }
source "$(dirname "$0")/cluster.sh"

# No process needs more than 20,000 open files, even with one gateway dead. Beyond 10,000 players, a slower pace keeps the rate of moves
# within two cores.
swarms=$(((players + 14999) / 15000))
gateways=$((swarms + 1)) grace=10m
[ "$only" != gateway ] || grace=1ms
pace=$((players > 10000 ? players * 2 / 5 : 4000)) turn=40000
# A player thinks for at most half of a prompt's limit, so a slow pace needs longer turns than mahjong's 15 s. For the gateway's loss,
# most players use that half, at about the same rate of moves. Without the time credit, an absence of the other half then costs turns.
[ "$only" = nodes ] || turn=$((2 * pace)) pace=$((2 * pace))
cat >"$dir/queues.json" <<END
{"queues": [{"name": "bench", "hands": [1], "turn_limit": "${turn}ms", "modes": [{"name": "xuezhan", "game": "mahjong", "rules": {"min_claim_ms": 0}}]}]}
END

# progress PATTERN reports whether the newest progress line of every swarm matches.
progress() {
  local log
  for log in "$dir"/swarm-*.log; do
    [[ $(grep 'playing  ' "$log" | tail -1) =~ $1 ]] || return 1
  done
}

fail() {
  tail -n 5 "$dir"/swarm-*.log
  echo "crowd: $1"
  exit 1
}

# lose_gateway kills a gateway for good, and waits for its players. A small crowd returns too soon to need the credit, so its gateway
# hangs first.
lose_gateway() {
  if ((players <= 10000)); then
    "$bin/local" kill gateway-1 --signal STOP "${state[@]}"
    sleep 10
  fi
  "$bin/local" kill gateway-1 "${state[@]}"
  local killed=$SECONDS
  sleep 3
  until progress ' 0 out +[1-9][0-9]* disconnects'; do
    ((SECONDS < killed + 120)) || fail "not all players have returned"
    sleep 1
  done
  echo "all players were back within $((SECONDS - killed)) s"
  sleep 10 # the players answer their old prompts, which shows the closed ones
}

start "$dir" --queues "$dir/queues.json" --gateways "$gateways"
results=()

# The swarms arrive one after another, so that few tables are shared and have to be audited twice.
# With GOGC they trade memory for fewer collections, each of which holds up all their players while the cores are busy.
for ((i = 1; i <= swarms; i++)); do
  : >"$dir/swarm-$i.log"
  GOGC=200 "$bin/bench" swarm "${state[@]}" --players $((players * i / swarms - players * (i - 1) / swarms)) --arrival-rate 1000 --pace "${pace}ms" \
    --seed "$i" --from "127.$i.0.0/20" --duration 0 --hurry --grace "$grace" --json "$dir/swarm-$i.json" >"$dir/swarm-$i.log" 2>&1 </dev/null &
  running+=($!) results+=("$dir/swarm-$i.json")
  await $! "$dir/swarm-$i.log" 'playing  '
done
sleep 5

if [ "$only" != gateway ]; then
  crash node-1 5
  sleep 5
  "$bin/local" upgrade "${state[@]}"
  sleep 3
fi
threshold=disconnects=0
if [ "$only" != nodes ]; then
  progress ' 0 disconnects' || fail "players have lost connections while all gateways ran"
  lose_gateway
  threshold=turns_lost=0
fi

kill -TERM "${running[@]}" # they play the open hands to their end, then audit them
status=0
for swarm in "${running[@]}"; do
  wait "$swarm" || status=$?
done
running=()
"$bin/bench" report "${results[@]}" --json "$dir/swarm.json" --threshold "$threshold" || status=$?
[ "$only" = gateway ] || exit "$status"

# Unfinished hands have failed the audit, and are the one finding that it may have.
jq -e '.error == null and .hands_unfinished > 0 and (.rounds_voided // 0) == 0 and (.audit | del(.hands_unfinished) | add) == 0' "$dir/swarm.json" >/dev/null ||
  fail "the audit has other findings than unfinished hands"
lost=$(jq '.prompts_unreachable + (.prompts_auto_played // 0)' "$dir/swarm.json")
((lost == 0)) || fail "$lost turns were lost"
