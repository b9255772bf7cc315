#!/usr/bin/env bash
# PID 1 of the box that run.sh makes: box.sh WORK IMAGE SYSTEM SCENARIO. It is the operator's computer, at 10.0.0.254, and has the
# database, Redis and the ACME CA. Machine N is at 10.0.0.N, and play.example.org leads to machine 1.
set -Eeuo pipefail
[ $$ = 1 ] || { echo "start this script with run.sh" >&2; exit 2; }
work=$1 image=$2 system=$3 scenario=$4
input=$work/input box=$work/box log=$work/log/$scenario
export HOME=$box/home
mkdir "$HOME" "$log"
cd "$input/teahouse"
for file in deploy/ship/machines/*.sh; do [[ $file =~ /(run|box|image)\.sh$ ]] || source "$file"; done

# isolate shows the box only its own cgroups, makes the kernel's settings read-only, and adds a bridge that leads nowhere.
isolate() {
  mount -t tmpfs tmpfs /run
  umount -R /sys
  mount -t sysfs -o ro sysfs /sys
  mount -t tmpfs -o mode=755 tmpfs /sys/fs/cgroup
  mkdir /sys/fs/cgroup/{systemd,unified}
  mount -t cgroup -o none,name=systemd cgroup /sys/fs/cgroup/systemd
  mount -t cgroup2 cgroup2 /sys/fs/cgroup/unified
  mount --bind -o ro /proc/sys /proc/sys
  printf '127.0.0.1 localhost\n10.0.0.1 play.example.org\n' >"$box/hosts"
  mount --bind "$box/hosts" /etc/hosts
  ip link set lo up
  ip link add lan address 02:00:00:00:00:fe type bridge
  ip address add 10.0.0.254/24 dev lan
  ip link set lan up
}

# set_up_ssh gives ssh and Ansible a key for the machines, and none of the caller's settings.
set_up_ssh() {
  local program
  ssh-keygen -q -t ed25519 -N '' -f "$box/key"
  echo "10.0.0.* $(cat "$system/etc/ssh/ssh_host_ed25519_key.pub")" >"$box/known_hosts"
  printf '%s\n' "IdentityFile $box/key" "IdentitiesOnly yes" "UserKnownHostsFile $box/known_hosts" "BatchMode yes" \
    "ControlMaster auto" "ControlPath /run/ssh-%h-%p" "ControlPersist 60" "ServerAliveInterval 20" \
    "Ciphers aes128-gcm@openssh.com" >"$box/ssh_config"
  mkdir "$box/path"
  for program in ssh scp sftp; do
    printf '#!/bin/sh\nexec %s -F %s "$@"\n' "$(command -v $program)" "$box/ssh_config" >"$box/path/$program"
    chmod +x "$box/path/$program"
  done
  export PATH=$box/path:$PATH ANSIBLE_SSH_CONTROL_PATH_DIR=/run/ansible
  export ANSIBLE_SSH_ARGS='-o ControlMaster=auto -o ControlPersist=60s' # the default, without compression
}

start_ca() {
  openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=pebble -addext subjectAltName=IP:10.0.0.254 \
    -keyout "$box/pebble.key" -out "$box/pebble.crt" 2>/dev/null
  jq -n --arg box "$box" '{pebble: {listenAddress: "10.0.0.254:14000", managementListenAddress: "10.0.0.254:15000", httpPort: 80, tlsPort: 443,
    certificate: "\($box)/pebble.crt", privateKey: "\($box)/pebble.key", retryAfter: {authz: 1, order: 1},
    profiles: {default: {description: "90 days", validityPeriod: 7776000}}}}' >"$box/pebble.json"
  PEBBLE_VA_NOSLEEP=1 PEBBLE_WFE_NONCEREJECT=0 pebble -config "$box/pebble.json" >"$log/pebble" 2>&1 &
  eventually curl -fsS --cacert "$box/pebble.crt" -o "$box/trusted.crt" https://10.0.0.254:15000/roots/0
  cat "$box/pebble.crt" >>"$box/trusted.crt"
  export SSL_CERT_FILE=$box/trusted.crt CURL_CA_BUNDLE=$box/trusted.crt
}

# start_stores starts MariaDB and Redis, and writes their credentials to ~/teahouse. They serve TLS with the certificate of
# start_ca, which all machines trust, and plaintext for earlier releases.
start_stores() {
  mariadb-install-db --no-defaults --datadir="$box/db" --skip-test-db >"$log/mariadb" 2>&1
  mariadbd --no-defaults --user=root --datadir="$box/db" --socket=/run/db.socket --bind-address=10.0.0.254 --skip-name-resolve \
    --ssl-cert="$box/pebble.crt" --ssl-key="$box/pebble.key" >>"$log/mariadb" 2>&1 &
  redis-server --bind 10.0.0.254 --requirepass secret-oolong --save '' --port 6380 --tls-port 6379 --tls-auth-clients no \
    --tls-cert-file "$box/pebble.crt" --tls-key-file "$box/pebble.key" >"$log/redis" 2>&1 &
  eventually sql -e "CREATE DATABASE teahouse; GRANT ALL ON *.* TO boss IDENTIFIED BY 'secret-sencha' WITH GRANT OPTION"
  mkdir -p ~/teahouse
  install -m 0600 /dev/stdin ~/teahouse/admin.dsn <<<'mysql:boss:secret-sencha@tcp(10.0.0.254:3306)/teahouse'
  install -m 0600 /dev/stdin ~/teahouse/redis.password <<<secret-oolong
}

sql() { mariadb --no-defaults --socket=/run/db.socket -N "$@"; }

make_machine() {
  local dir=$box/m$1 root=$box/m$1/root
  mkdir -p "$dir"/{root,upper,work} /sys/fs/cgroup/{systemd,unified}/m$1
  mount -t overlay overlay -o "lowerdir=$system,upperdir=$dir/upper,workdir=$dir/work" "$root"
  echo "m$1" >"$root/etc/hostname"
  { cat /etc/hosts; echo "127.0.1.1 m$1"; } >"$root/etc/hosts"
  tr -d - </proc/sys/kernel/random/uuid >"$root/etc/machine-id" # without one, the first boot enables every unit
  printf '[Match]\nName=host0\n[Network]\nAddress=10.0.0.%s/24\nLinkLocalAddressing=no\n' "$1" >"$root/etc/systemd/network/10-lan.network"
  install -D -m 0600 "$box/key.pub" "$root/root/.ssh/authorized_keys"
  cp "$box/trusted.crt" "$root/etc/ssl/certs/ca-certificates.crt"
  # The playbook and the guide stay as printed, and a gateway with a domain orders from the box's CA.
  mkdir "$root/etc/systemd/system/teahouse-gateway.service.d"
  cat >"$root/etc/systemd/system/teahouse-gateway.service.d/pebble.conf" <<'END'
[Service]
ExecStartPre=+sh -c 'if grep -q "^  domain:" /etc/teahouse/teahouse.yaml; then echo TEAHOUSE_ACME_DIRECTORY=https://10.0.0.254:14000/dir; fi >/run/pebble.env'
EnvironmentFile=-/run/pebble.env
END
  cp "$(command -v node)" "$root/usr/local/bin/" # Debian 12's Node.js is too old for games
  if has_old_consul; then translate_consul "$root"; fi
}

has_old_consul() { [[ $(consul version 2>/dev/null) =~ ^Consul\ v1\.([0-9]+) ]] && ((BASH_REMATCH[1] < 14)); }

# translate_consul ROOT starts a machine's Consul on a copy of its configuration, without the keys that versions before 1.14 may refuse.
# The files that the playbook and the guides write stay as they are.
translate_consul() {
  install -D -m 0644 /dev/stdin "$1/usr/local/lib/systemd/system/consul.service.d/translate.conf" <<'END'
[Service]
RuntimeDirectory=consul
RuntimeDirectoryMode=0700
ExecStartPre=sh -ec 'cp /etc/consul.d/* /run/consul; sed -i -E "s/,? *grpc_tls = -1//; s/initial_management/master/" /run/consul/*'
ExecStart=
ExecStart=/usr/bin/consul agent -config-dir=/run/consul
END
}

# power_on runs a machine until it is switched off. systemd-nspawn exits with status 133 for a reboot.
power_on() {
  local status=133 group lib=usr/lib/$(uname -m)-linux-gnu
  while [ "$status" = 133 ]; do
    find /sys/fs/cgroup/{systemd,unified}/m$1 -mindepth 1 -depth -type d -delete
    status=0
    (
      for group in /sys/fs/cgroup/{systemd,unified}/m$1; do echo $BASHPID >"$group/cgroup.procs"; done
      export SYSTEMD_NSPAWN_UNIFIED_HIERARCHY=1 LD_LIBRARY_PATH=$image/tools/$lib/systemd:$image/root/$lib
      exec "$image/tools/usr/bin/systemd-nspawn" --boot --directory "$box/m$1/root" --machine "m$1" --network-bridge lan --register no \
        --keep-unit --link-journal no --resolv-conf off --timezone off --settings no --console read-only --rlimit "NOFILE=$(ulimit -Hn)"
    ) || status=$?
    if [ -e "$box/m$1/lost" ]; then
      umount "$box/m$1/root"
      rm -rf --one-file-system "$box/m$1"
      make_machine "$1"
      ip neighbour flush dev lan
      status=133
    fi
  done
}

# wipe N... cuts the machines' power, and puts blank ones at their addresses.
wipe() {
  local n
  for n; do
    touch "$box/m$n/lost"
    on "$n" 'touch /lost && systemctl poweroff --force --force' 2>/dev/null || true
  done
  for n; do eventually on "$n" test ! -e /lost; done
}

# boot N... starts fresh machines.
boot() {
  local n
  for n; do
    make_machine "$n"
    power_on "$n" >"$log/console-$n" 2>&1 &
  done
  for n; do eventually on "$n" true; done
}

scenario_empty() { # five empty machines, MariaDB and Redis, to try the guides by hand until the script is stopped
  start_stores
  boot 1 2 3 4 5
  {
    echo '#!/bin/sh'
    echo "exec nsenter --target \$(pgrep -P $(cat "$box/pid")) --net --mount --pid --wd env -i $(env | xargs -d '\n' printf '%q ') \"\$@\""
  } >"$work/enter"
  printf '%s\n' '#!/bin/bash' "$(declare -p box patience && declare -f on eventually wipe)" 'wipe "$@"' >"$box/path/wipe"
  chmod +x "$work/enter" "$box/path/wipe"
  echo "Ready. Run commands on the operator's computer with: $work/enter COMMAND, such as bash. There, wipe N makes machine N blank again."
  sleep infinity
}

# report shows where the scenario failed, and saves the machines' journals.
report() {
  local frame=0 dir
  [ "$BASHPID" = 1 ] || return 0
  echo "FAIL $scenario: $BASH_COMMAND"
  while caller $((frame++)); do :; done
  for dir in "$box"/m[0-9]; do
    timeout 20 ssh "root@10.0.0.${dir##*m}" journalctl --no-pager -o short-precise >"$log/journal-${dir##*m}" 2>&1 || true
  done
}
trap report ERR

isolate
set_up_ssh
start_ca
"scenario_$scenario"
step "$scenario passed"
