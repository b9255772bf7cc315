#!/usr/bin/env bash
# Runs the server guides on machines with real systemd and sshd: bash deploy/ship/machines/run.sh SCENARIO...
# A scenario is a function scenario_NAME in a file beside this one.
#
# Each scenario gets fresh machines in a box: namespaces and a cgroup that end with it. The box has no route out, and its ACME CA is
# Pebble. Where a box is impossible, the script prints "SKIP: " and the reason, and succeeds.
#
#   TEAHOUSE_BIN, TEAHOUSE_PREVIOUS_BIN  directories with node, gateway, bench and local of this tree and of release 0.5.0 (default: built)
#   TEAHOUSE_DEBIAN                      the machines' release, such as trixie (default: bookworm)
#   TEAHOUSE_ANSIBLE                     the directory of ansible-playbook (default: on PATH)
set -euo pipefail
cd "$(dirname "$0")/../../.."
here=deploy/ship/machines

scenarios=("$@")
for name in "${scenarios[@]:-}"; do
  grep -q "^scenario_$name() {" $here/*.sh && continue
  echo "name some of these scenarios:" >&2
  sed -nE 's/^scenario_([a-z_]+)\(\) \{ # /  \1: /p' $here/*.sh >&2
  exit 2
done
wanted() { [[ " ${scenarios[*]} " =~ \ ($1)\  ]]; }

skip() {
  echo "SKIP: no systemd machines here: $1"
  exit 0
}
[ "$(uname)" = Linux ] && [ "$(id -u)" = 0 ] || skip "it needs root on Linux"
grep -qsx VERSION_CODENAME=bookworm /etc/os-release || skip "it needs Debian 12, from whose packages it builds them"
[ -w /sys/fs/cgroup/systemd/cgroup.procs ] && [ -w /sys/fs/cgroup/unified/cgroup.procs ] || skip "it needs the hybrid cgroup layout"
[ -e .git ] || skip "no git history, which lists the files of a release"
needed=(ansible-playbook ssh rsync ip curl jq openssl node)
if wanted 'cluster|takeover|embedded|fresh|domain|recovery|autoscaling|empty'; then needed+=(mariadbd redis-server consul); fi
for program in "${needed[@]}"; do
  command -v "$program" >/dev/null || skip "$program is not on PATH"
done
refusal=$(unshare --net --mount --pid --cgroup --fork sh -ec \
  'ip link add probe type bridge; ip link add probe1 type veth peer name probe2; nft add table inet probe; grep overlay /proc/filesystems' 2>&1 >/dev/null) ||
  skip "it needs namespaces, bridges, nftables and overlayfs: $refusal"

image=$(bash $here/image.sh)
system=$(bash $here/image.sh "${TEAHOUSE_DEBIAN-}")/root
work=$(mktemp -d "${TMPDIR:-/tmp}/teahouse-machines-XXXXXX")
input=$work/input
cgroups=("/sys/fs/cgroup/systemd$(sed -n 's/^[0-9]*:name=systemd://p' /proc/self/cgroup)/${work##*/}"
  "/sys/fs/cgroup/unified$(sed -n 's/^0:://p' /proc/self/cgroup)/${work##*/}")
box=

remove_box() {
  [ -z "$box" ] || { kill -KILL "$box" && wait "$box"; } 2>/dev/null || true
  box=
  for _ in $(seq 300); do
    [ -e "${cgroups[0]}" ] || [ -e "${cgroups[1]}" ] || break
    find "${cgroups[@]}" -depth -type d -delete 2>/dev/null || sleep 0.2
  done
  rm -rf --one-file-system "$work/box"
}

# finish keeps the logs of a failure.
finish() {
  local status=$?
  trap '' INT TERM
  remove_box
  rm -rf "$input"
  if [ "$status" = 0 ]; then rm -r "$work"; else echo "FAIL machines; the logs are in $work/log"; fi
  exit "$status"
}
trap finish EXIT
trap 'exit 130' INT TERM
if wanted empty; then trap 'exit 0' INT TERM; fi # it only ends this way

# programs DIR BUILT gives the tree in DIR its bin directory, from the directory BUILT if that is not empty.
programs() {
  local program
  mkdir -p "$1/bin"
  if [ -n "$2" ]; then
    cp "$2"/{node,gateway,bench,local} "$1/bin"
  else
    CGO_ENABLED=0 go build -C "$1" -trimpath -ldflags='-s -w' -o bin/ ./node ./gateway ./bench ./deploy/local
  fi
  for program in node gateway bench local; do mv "$1/bin/$program" "$1/bin/teahouse-$program"; done
}

# Everything that needs the network is prepared outside the box.
mkdir -p "$work/log" "$input/teahouse" "$input/tools"
git ls-files -z --cached --others --exclude-standard | tar -c --null --ignore-failed-read -T - | tar -x -C "$input/teahouse"
programs "$input/teahouse" "${TEAHOUSE_BIN-}"
[ -z "${TEAHOUSE_ANSIBLE-}" ] || ln -s "$TEAHOUSE_ANSIBLE/ansible-playbook" "$input/tools/"
go build -C deploy/ship -o "$input/tools/" github.com/letsencrypt/pebble/v2/cmd/pebble
if wanted 'cluster|takeover|embedded'; then
  release=$(awk '$1 == "0.5.0" { print $2 }' deploy/RELEASES) # the last one whose guides installed a cluster by hand
  git cat-file -e "$release^{commit}" || skip "no git history that contains release 0.5.0"
  git archive --prefix=previous/ "$release" | tar -x -C "$input"
  programs "$input/previous" "${TEAHOUSE_PREVIOUS_BIN-}"
fi
if wanted 'takeover|embedded'; then
  git archive --prefix=base/ "$(awk '$1 == "0.9.0" { print $2 }' deploy/RELEASES)" | tar -x -C "$input"
  programs "$input/base" ""
fi
CGO_ENABLED=0 go build -trimpath -o "$input/tools/" ./deploy/systest/testdata/players
new_game() { "$1/bin/teahouse-local" new "$input/$2" --language "${@:2}" >>"$work/log/new.log" 2>&1; }
new_game "$input/teahouse" python
if wanted cluster; then
  new_game "$input/previous" javascript
fi
if wanted embedded; then
  new_game "$input/teahouse" go --source .
fi

for name in "${scenarios[@]}"; do
  mkdir "$work/box" "${cgroups[@]}"
  (
    for group in "${cgroups[@]}"; do echo "$BASHPID" >"$group/cgroup.procs"; done
    # The end of the box's PID 1 ends all its processes. That follows from the end of this script, even after SIGKILL.
    exec setpriv --pdeathsig KILL env -i PATH="$input/tools:$PATH" LANG=C.UTF-8 \
      GOCACHE="$(go env GOCACHE)" GOMODCACHE="$(go env GOMODCACHE)" GOFLAGS="$(go env GOFLAGS)" \
      unshare --net --mount --pid --ipc --uts --cgroup --propagation private --fork --kill-child --mount-proc \
      bash "$input/teahouse/$here/box.sh" "$work" "$image" "$system" "$name" </dev/null
  ) &
  box=$!
  echo "$box" >"$work/box/pid"
  wait "$box"
  box=
  remove_box
done
