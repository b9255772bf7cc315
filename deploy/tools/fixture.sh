#!/usr/bin/env bash
# Creates a release's fixture, a cluster's data that later builds must be able to open:
#
#   bash deploy/tools/fixture.sh NAME COMMIT
#
# It builds COMMIT from `git archive`, plays on a cluster of that build until every Raft group has snapshots,
# restarts the cluster, plays on, and kills all processes at once in the middle of hands. The files left
# on disk become deploy/systest/testdata/releases/NAME.tar.zst, which may have up to 1 MiB:
#
#   release   the line "NAME COMMIT"
#   data/     the cluster's directory: nodes, database and keys (which no other cluster uses)
#   moves     the acknowledged moves of the last minute, as bench swarm --moves writes them
#   tables.json
#             the matches, challenges, open table and chess clocks of deploy/systest/testdata/extras
#   wire.json each message between clients and gateways, as that build encodes it and in decoded form
#
# It takes about two minutes, and needs git, Go, GNU tar and zstd.
set -euo pipefail
cd "$(dirname "$0")/../.."

readonly most=$((1 << 20)) # maximum size of a fixture, in bytes
readonly folder=deploy/systest/testdata/releases

die() { printf 'fixture.sh: %s\n' "$*" >&2; exit 1; }

[ $# = 2 ] || die "want two arguments: NAME COMMIT"
name=$1
[[ $name =~ ^[a-z0-9][a-z0-9.-]*$ ]] || die "the name '$name' is not of lower-case letters, digits, dots and hyphens"
commit=$(git rev-parse --verify --quiet "$2^{commit}") || die "'$2' is no commit of this repository"
listed=$(awk -v name="$name" '$1 == name { print $2 }' deploy/RELEASES)
[ -z "$listed" ] || [ "$listed" = "$commit" ] || die "deploy/RELEASES says that $name is $listed, not $commit"
[ ! -e "$folder/$name.tar.zst" ] || die "$folder/$name.tar.zst is there already; a release's fixture does not change"
command -v zstd >/dev/null || die "zstd is not installed"

dir=$(mktemp -d)
running=() # process ids
finish() {
  status=$?
  for pid in "${running[@]}"; do kill "$pid" 2>/dev/null && wait "$pid" || true; done
  [ "$status" = 0 ] || tail -n 20 "$dir"/*.log >&2 || true
  rm -rf "$dir"
}
trap finish EXIT

echo "building $commit"
mkdir "$dir/source"
git archive "$commit" | tar -x -C "$dir/source"
cp -r deploy/systest/testdata/extras "$dir/source/deploy/"
(cd "$dir/source" && go build -buildvcs=false -o "$dir/" ./deploy/local ./bench ./deploy/extras)

local_() { "$dir/local" "$@" --state "$dir/state.json" >>"$dir/commands.log" 2>&1; }
bench() { "$dir/bench" "$@" --state "$dir/state.json" >>"$dir/bench.log" 2>&1; }

# --keep-log keeps few entries behind a snapshot, so that a replica needs both its snapshot and its log to recover.
"$dir/local" --binary "$dir/extras" --nodes 3 --listen 127.0.0.1:0 --state "$dir/state.json" --data "$dir/data" --keep-log 32 >"$dir/local.log" 2>&1 </dev/null &
supervisor=$!
running+=("$supervisor")
for _ in $(seq 600); do
  grep -qE '^Play: |Clients connect' "$dir/local.log" && break
  kill -0 "$supervisor" 2>/dev/null || die "the cluster does not start"
  sleep 0.1
done
grep -qE '^Play: |Clients connect' "$dir/local.log" || die "the cluster does not start within a minute"

# These come first, so that the snapshots hold them.
"$dir/extras" moved "$dir/state.json" >"$dir/tables.json"

# lacking lists the groups of which a node has no snapshot yet.
lacking() {
  local group
  for group in "$dir"/data/node-*/snap/*/; do
    compgen -G "$group/snapshots/*/meta.json" >/dev/null || echo "${group#"$dir/data/"}"
  done
}

# A group takes a snapshot after a few thousand entries. One player that keeps reconnecting writes most
# of the coordinator's entries. Gomoku tables at full speed, and some mahjong tables, write those of
# the shards.
echo "playing until all groups have snapshots"
for round in $(seq 40); do
  playing=()
  bench swarm --players 6 --pace 0 --duration 10s --mode gomoku & playing+=($!)
  bench swarm --players 8 --pace 0 --duration 10s & playing+=($!)
  # Its check for leaks may fail, because the swarms beside it make the nodes' heaps grow.
  [[ $(lacking) != *snap/0/* ]] || { (bench reconnect --times 1000 || true) & playing+=($!); }
  for pid in "${playing[@]}"; do wait "$pid" || die "the play before the kill failed"; done
  left=$(lacking)
  [ -n "$left" ] || break
  echo "  round $round: $(wc -l <<<"$left") to go"
done
[ -z "$left" ] || die "no snapshots yet in" $left

# Restart once, so that the Raft log stores also contain SSTables and have dropped their compacted entries.
local_ kill all
sleep 2 # the supervisors of some releases do not start a killed process that has not exited yet
local_ start all

"$dir/extras" tables "$dir/state.json" >>"$dir/tables.json"

echo "playing until everything is killed"
bench swarm --players 16 --pace 100ms --duration 12s --grace 1s --moves "$dir/moves" &
last=$!
running+=("$last")
sleep 10
local_ kill all
sleep 2
cp -a "$dir/data" "$dir/left" # copy now: the last process that closes the database checkpoints it
wait "$last" || true # its hands are unfinished, as they should be
local_ stop || true
wait "$supervisor" || true
mv "$dir/data" "$dir/tidied"
mv "$dir/left" "$dir/data"
[ -s "$dir/moves" ] || die "no move was acknowledged before the kill"

echo "$name $commit" >"$dir/release"
cp "$dir/source/pkg/wire/vectors/messages.json" "$dir/wire.json"
rm -rf "$dir/data/logs" "$dir"/data/lock "$dir"/data/node-*/LOCK
# The replicas' files repeat the same data far apart in the archive, hence zstd's long window.
tar -c --sort=name --owner=0 --group=0 --numeric-owner -C "$dir" release data moves tables.json wire.json | zstd -q -19 --long=27 -o "$dir/fixture"
size=$(stat -c %s "$dir/fixture")
[ "$size" -le "$most" ] || die "the fixture would have $size bytes, $most at most are allowed"
mkdir -p "$folder"
mv "$dir/fixture" "$folder/$name.tar.zst"
echo "$folder/$name.tar.zst: $size bytes"
