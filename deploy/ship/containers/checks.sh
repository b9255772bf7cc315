# What the scenarios have in common: guides, assertions and the swarm.

fail() {
  echo "failed: $*" >&2
  exit 1
}

# once FUNCTION ARGUMENTS... calls a function unless it has been called with these arguments.
declare -A called
once() {
  [ -z "${called[$*]-}" ] || return 0
  called[$*]=yes
  "$@"
}

# await COMMAND... repeats a command until it succeeds. The scenario's watchdog limits the wait.
await() {
  echo "waiting for: $*"
  until "$@" >"$log/await.log" 2>&1; do sleep 1; done
}

# guide PAGE HEADING [NUMBER] runs one command block of a section in this shell, by default the first.
guide() {
  local block
  block=$(awk -v heading="$2" -v number="${3:-1}" '
    /^```/ { fenced = !fenced; wanted = inside && $0 == "```bash" && ++count == number; next }
    !fenced && sub(/^#+ /, "") { inside = $0 == heading }
    wanted' "$1")
  [ -n "$block" ] || fail "$1 has no command block ${3:-1} under \"$2\""
  printf '%s, "%s", after %d s:\n%s\n' "$1" "$2" "$SECONDS" "$block"
  eval "$block"
}

# prints PATTERN COMMAND... succeeds if the command does, with output that matches.
prints() {
  local output
  output=$("${@:2}") && grep -qE -- "$1" <<<"$output" && return
  echo "${*:2} did not print $1: $output"
  return 1
}

# refused PATTERN COMMAND... succeeds if the command fails with a message that matches.
refused() {
  local output
  if output=$("${@:2}" 2>&1); then
    echo "${*:2} was not refused: $output"
    return 1
  fi
  prints "$1" echo "$output"
}

# start_swarm FLAGS... returns once players are at tables. The variable target has the flags that name the cluster.
start_swarm() {
  : >"$log/swarm.log"
  "$input/bin/bench" swarm "${target[@]}" --players 8 --pace 400ms --duration 0 --hurry --grace 10m "$@" >"$log/swarm.txt" 2>>"$log/swarm.log" &
  swarm=$!
  await swarm_has_begun
}

swarm_has_begun() { grep -qE 'playing +[0-9]+ players +[1-9][0-9]* tables' "$log/swarm.log" || ! kill -0 "$swarm"; }

# audit has the swarm finish its open hands, and checks its verdict.
audit() {
  kill -TERM "$swarm" || true
  wait "$swarm" && grep -qE '^audit +clean$' "$log/swarm.txt" || fail "the swarm: $(tail -n 5 "$log/swarm.log"; cat "$log/swarm.txt")"
  echo "     $scenario: audit clean; $(grep -m1 '^longest wait' "$log/swarm.txt" | tr -s ' ')" >&3
}

play() {
  start_swarm "$@"
  audit
}

# connected is the swarm's flag for a change to nodes alone, which must close no client connection.
connected='--threshold=disconnects<1'

# check_admin follows a guide's admin block, which has defined the function admin and written two files.
check_admin() {
  prints 'node-1/status.json' tar -tzf bundle.tar.gz
  jq '.queues += [.queues[0] | .name = "added"]' queues.json | admin queues set - >/dev/null
  prints '"added"' admin queues
  admin queues set - <queues.json >/dev/null
}

# make_certificate DIR ADDRESS writes a self-signed tls.crt and its tls.key.
make_certificate() {
  mkdir "$1"
  openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=play -addext "subjectAltName=IP:$2" -keyout "$1/tls.key" -out "$1/tls.crt"
}
