#!/usr/bin/env bash
# Measures the README's table: bash .ci/figures.sh BIN DIR PERCENT
# BIN holds the programs local and bench. DIR gets the logs, the swarms' results and figures.json. PERCENT scales the numbers of players.
# The manual's benchmarks page describes the method.
set -euo pipefail
bin=$1 dir=$2 percent=$3
source "$(dirname "$0")/cluster.sh"
unset GOGC GOMEMLIMIT GOMAXPROCS # the figures are those of the default settings

# scaled PLAYERS prints the share of that number, in whole tables.
scaled() { echo $((($1 * percent + 399) / 400 * 4)); }

stop() {
  kill "$cluster"
  wait "$cluster" || true
  cluster=
}

balanced() { timeout 120 "$bin/local" admin plan --wait "${state[@]}" >/dev/null; }

# note NAME RESULT FILTER adds the output of a jq filter to the figures. The filter may use the functions below. A figure that was not
# measured is an error.
note() {
  touch "$home/kills.json"
  jq -c --arg name "$1" --argjson zero "$(date -d "$(jq -r .timeline.zero "$2")" +%s.%N)" --slurpfile kills "$home/kills.json" '
    def between($from; $to): [.timeline.points[] | select($from < .t and .t <= $to)];
    def pause(wait): [$kills[] as $kill | between($kill.from - $zero; $kill.to - $zero) | map(wait) | max // error("no sample during a kill")]
      | sort | .[length / 2 | floor];
    def pauses: {pause_ms: pause(.outage_ms), cluster_pause_ms: pause(.cluster_wait_ms)};
    def latency: {p50_ms: .move_latency_ms.p50, p99_ms: .move_latency_ms.p99};
    {players} + ('"$3"') | if all(.[]; . > 0) then {($name): map_values(. * 10 | round / 10)} else error("not measured: \(.)") end
  ' "$2" | tee -a "$dir/rows.json"
}

# play NAME FLAG... runs a swarm to a clean audit.
play() {
  local name=$1
  shift
  "$bin/bench" swarm "${state[@]}" "$@" --json "$dir/$name.json" --threshold disconnects=0 >"$dir/$name.log" 2>&1 </dev/null || { tail -30 "$dir/$name.log"; return 1; }
}

# trial NAME PLAYERS seats players on an empty cluster, and kills each node in turn. Finishing the hands would take minutes, so
# unfinished hands are the one finding that the audit may have.
trial() {
  local name=$1 players=$2 node
  start "$dir/$name"
  balanced
  : >"$dir/$name.log"
  "$bin/bench" swarm "${state[@]}" --players "$players" --pace 4s --duration 1h --grace 1ms --json "$dir/$name.json" >"$dir/$name.log" 2>&1 </dev/null &
  running=($!)
  await $! "$dir/$name.log" "s left .* $((players / 4)) tables"
  sleep 5
  for node in node-1 node-2 node-3; do
    crash "$node" 2
    balanced
  done
  kill -TERM "${running[@]}"
  wait "${running[@]}" || true
  running=()
  stop
  jq -e '.error == null and .disconnects == 0 and (.audit | del(.hands_unfinished) | add) == 0' "$dir/$name.json" >/dev/null || { tail -30 "$dir/$name.log"; return 1; }
  note "$name" "$dir/$name.json" '
    (.players / 4) as $tables | first(.timeline.points[] | select(.tables >= $tables) | .t) as $seated
    | between($seated + 1; $kills[0].from - $zero) as $calm | ($calm | map(.moves_per_s) | add) as $moves
    | pauses + {seated_s: (.phases.ramp_up.duration_s + $seated), moves_per_s: ($moves / ($calm | length)),
       nodes_us_per_move: (($calm | map(.nodes_cores) | add) * 1e6 / $moves), gateway_us_per_move: (($calm | map(.gateway_cores) | add) * 1e6 / $moves)}'
}

start "$dir/moves"
balanced
play steady --players "$(scaled 320)" --pace 200ms --duration 15s
note steady "$dir/steady.json" 'latency + {cpu_us_per_move: (.cpu_us_per_move | .nodes + .gateway)}'
play saturated --players "$(scaled 1000)" --pace 0 --duration 8s
note saturated "$dir/saturated.json" '{moves_per_s}'
stop

trial small "$(scaled 1000)"
trial large "$(scaled 10000)"

home=$dir/crowd
mkdir "$home"
bash "$(dirname "$0")/crowd.sh" "$bin" "$home" "$(scaled 30000)"
note crowd "$home/swarm.json" 'latency + pauses + {worst_ms: .longest_outage_ms, generator_lag_ms: ([.phases[] | .. | .generator_lag_ms?.max? // empty] | max)}'

jq -s --arg commit "$(git rev-parse --short=8 HEAD)" --arg machine "$(jq -r .run.machine "$dir/steady.json")" '{$commit, $machine} + add' "$dir/rows.json" >"$dir/figures.json"
