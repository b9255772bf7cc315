# Helpers for the scenarios; box.sh sources this file.

patience=300 # seconds

# step TEXT prints a line with the time and the CPU time that the box has used so far.
step() { printf '%4d s %4d s of CPU  %s\n' "$SECONDS" "$(awk '$1 == "usage_usec" { print int($2 / 1e6) }' /sys/fs/cgroup/unified/cpu.stat)" "$*"; }

# on N COMMAND runs a command on a machine.
on() { ssh "root@10.0.0.$1" "${@:2}"; }

fails() { ! "$@"; }

# quietly COMMAND... shows the end of the command's output only if it fails. All of it stays in $log/last.
quietly() {
  local status=0
  "$@" >"$log/last" 2>&1 || status=$?
  cat "$log/last" >>"$log/all"
  [ "$status" = 0 ] || tail -n 40 "$log/last" | cut -c1-1000
  return "$status"
}

eventually() {
  local deadline=$((SECONDS + patience))
  until "$@" >/dev/null 2>&1; do
    [ "$SECONDS" -lt "$deadline" ] || { "$@"; return; }
    sleep 0.3
  done
}

# block PAGE HEADING [N] prints the Nth code block below a heading, by default the first.
block() {
  awk -v heading="$2" -v wanted="${3:-1}" '
    /^```/ { inside = !inside; seen += inside && below; next }
    !inside && /^#+ / { sub(/^#+ /, ""); below = $0 == heading }
    inside && below && seen == wanted { print; found = 1 }
    END { if (!found) { print FILENAME " has no such block below " heading >"/dev/stderr"; exit 1 } }' "$1"
}

# type_on N PAGE HEADING [N] runs a block of a guide on a machine, at the top of its copy of the repository.
type_on() {
  block "${@:2}" >"$box/m$1/root/root/block"
  quietly on "$1" "cd source && DOMAIN=play.example.org timeout $patience bash -e ../block"
}

# check_out N TREE copies what the one-server guide needs of a repository to a machine.
check_out() {
  mkdir -p "$box/m$1/root/root/source"
  tar -C "$2" -c bin deploy/systemd | tar -C "$box/m$1/root/root/source" -x
}

site_is_up() { curl -fsS -m 10 -o /dev/null https://play.example.org/readyz; }

# start_swarm ADDRESS [FLAG...] returns once players are at their tables. They play until stop_swarm.
start_swarm() {
  bin/teahouse-bench swarm --addr "$@" --players 8 --pace 200ms --duration 0 --hurry --grace 5m >"$log/swarm" 2>&1 &
  swarm=$!
  eventually grep -qE 'playing .* [1-9][0-9]* moves/s' "$log/swarm"
}

# stop_swarm lets the players finish their rounds, and fails unless the audit is clean.
stop_swarm() {
  kill -INT "$swarm"
  wait "$swarm" && grep -q '^audit  *clean' "$log/swarm" || { tail -n 40 "$log/swarm"; return 1; }
  grep -E '^(moves|longest wait|connections|audit)' "$log/swarm" | cut -c1-160
}
