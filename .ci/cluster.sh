# Helpers for the scripts that put load on a local cluster. They set $bin, the directory with the programs local and bench, and source this.

ulimit -n "$(ulimit -Hn)"
running=() cluster=
trap 'kill "${running[@]}" $cluster 2>/dev/null || true; wait' EXIT

# await PID FILE PATTERN waits until a process has written a matching line.
await() {
  local deadline=$((SECONDS + 180))
  until grep -qE "$3" "$2"; do
    { ((SECONDS < deadline)) && kill -0 "$1" 2>/dev/null; } || { tail -20 "$2"; return 1; }
    sleep 0.2
  done
}

# start DIR FLAG... starts a cluster whose files are in DIR, and sets $state to the flag that names it.
start() {
  home=$1 state=(--state "$1/state.json")
  shift
  mkdir -p "$home"
  : >"$home/local.log"
  "$bin/local" "${state[@]}" --data "$home/data" --listen "127.0.0.1:${TEAHOUSE_PORT:-18750}" "$@" >"$home/local.log" 2>&1 </dev/null &
  cluster=$!
  await "$cluster" "$home/local.log" 'is open'
}

# balanced waits until every replica is where the placement wants it.
balanced() { timeout 300 "$bin/local" admin plan --wait "${state[@]}" >/dev/null; }

# leaders_returned waits until every shard is led by its preferred node.
leaders_returned() {
  local deadline=$((SECONDS + 300))
  until "$bin/local" admin shards --json "${state[@]}" | jq -e 'all(.[]; .group == 0 or .leader == .replicas[0])' >/dev/null; do
    ((SECONDS < deadline)) || { "$bin/local" admin shards "${state[@]}"; return 1; }
    sleep 1
  done
}

# crash NODE SECONDS kills a node, and starts it again after that time. It adds both Unix times to the cluster's kills.json.
crash() {
  local from
  echo "killing $1"
  from=$(date +%s.%N)
  "$bin/local" kill "$1" "${state[@]}"
  sleep "$2"
  echo "{\"from\": $from, \"to\": $(date +%s.%N)}" >>"$home/kills.json"
  "$bin/local" start "$1" "${state[@]}"
}
