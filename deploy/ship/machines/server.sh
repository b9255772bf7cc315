# The scenario of one server; box.sh sources this file.

server_guide=deploy/docs/en/guides/one-server.md

scenario_server() { # the one-server guide; a reload, a typo and a reboot under an audited swarm; a takeover by the playbook, lost keys and a restore
  boot 1
  check_out 1 .
  step "install"
  type_on 1 $server_guide Install 1
  type_on 1 $server_guide Install 2
  type_on 1 $server_guide Install 3
  type_on 1 $server_guide "Backup and restore" 1
  type_on 1 $server_guide "Backup and restore" 2
  check_sandbox 1 teahouse-gateway
  check_sandbox 1 teahouse-registry

  step "a game in Python"
  cp -r "$input/python" "$box/m1/root/root/mygame"
  block deploy/docs/en/guides/deployment.md systemd | sed 's#"node \(.*\)main.js#"python3 \1main.py#' | quietly on 1 'cd source && bash -e'
  eventually on 1 teahouse-node admin queues set mygame/queues.json --server 127.0.0.1:7710 --token-file /root/teahouse/admin.token

  start_swarm wss://play.example.org --mode quiz
  step "upgrade, and renew the certificates"
  type_on 1 $server_guide Upgrade 1
  type_on 1 $server_guide "Renew the cluster certificates"
  check_typo
  check_reboot
  stop_swarm

  open_matches
  take_over_server
  lose_directory
  type_recovery "Lost directory" 1
  check_unchanged 1
  check_refused_release 1
  back_up
  check_backup_of_nothing
  [ "$(grep -c 'Added order' "$log/pebble")" = 1 ]

  step "a restore onto a blank machine"
  wipe 1
  add_sudoer 1
  type_recovery Restore
  visit restored
  check_secrets 1
}

# check_sandbox N UNIT fails if the unit's process can read the node's signing key, data or backups.
check_sandbox() {
  on "$1" bash -e <<END
inside() { nsenter --target \$(systemctl show -P MainPID $2) --mount --setuid \$(id -u teahouse) --setgid \$(id -g teahouse) "\$@"; }
inside test -r /etc/teahouse/teahouse.yaml
test -e /etc/teahouse/node*/session.key
for file in /etc/teahouse/node*/* /var/lib/teahouse-node/* /var/lib/teahouse-backup/*; do
  if inside test -r \$file; then echo "$2 can read \$file"; exit 1; fi
done
END
}

check_typo() {
  step "a typo in the settings"
  eventually on 1 '[ $(pgrep -cf ^/usr/bin/teahouse-gateway) = 1 ]' # the previous process has drained
  on 1 'cp /etc/teahouse/teahouse.yaml good.yaml && sed -i -E "/^(node|gateway):/a\  typo: 1" /etc/teahouse/teahouse.yaml'
  for _ in 1 2; do
    fails on 1 systemctl reload teahouse-gateway 2>/dev/null
  done
  on 1 'systemctl show -P StatusText teahouse-gateway | grep -q "reload .* failed"'
  site_is_up
  eventually on 1 'journalctl -u teahouse-gateway -p err | grep "no such setting"'
  on 1 'journalctl -u teahouse-gateway -p err | grep -q "level=ERROR" && ! journalctl -p notice | grep level=INFO'

  # systemd's default would give up after five starts.
  fails on 1 systemctl restart teahouse-node teahouse-gateway 2>/dev/null
  eventually on 1 '[ $(systemctl show -P NRestarts teahouse-node) -gt 6 ] && [ $(systemctl show -P NRestarts teahouse-gateway) -gt 6 ]'
  on 1 cp good.yaml /etc/teahouse/teahouse.yaml
  eventually site_is_up

  on 1 'systemctl stop teahouse-gateway.socket teahouse-gateway && systemctl start teahouse-gateway'
  eventually site_is_up
}

check_reboot() {
  local before
  step "a reload and a reboot"
  on 1 'old=$(systemctl show -P MainPID teahouse-gateway); systemctl reload teahouse-gateway && [ $(systemctl show -P MainPID teahouse-gateway) != $old ]'
  eventually on 1 '[ $(pgrep -cf ^/usr/bin/teahouse-gateway) = 1 ] && [ $(ss -Htn state established sport = 443 | wc -l) -ge 8 ]'
  before=$(on 1 cat /proc/sys/kernel/random/boot_id)
  on 1 'echo MARK | systemd-cat; systemctl reboot' || true
  eventually on 1 "[ \$(cat /proc/sys/kernel/random/boot_id) != $before ]"
  eventually site_is_up
  on 1 'systemctl is-system-running --wait && nft list table inet teahouse' >/dev/null

  on 1 journalctl -b -1 -o cat | sed -n '/^MARK/,$p' >"$log/shutdown"
  fails grep KILL "$log/shutdown"
  [ "$(grep -oE 'going away|Stopped teahouse-(gateway|node|registry).service' "$log/shutdown" | paste -sd,)" = \
    "going away,Stopped teahouse-gateway.service,Stopped teahouse-node.service,Stopped teahouse-registry.service" ]
}

check_backup_of_nothing() {
  step "without a database, and with an empty one, the backup fails and keeps the last good file"
  quietly on 1 bash -e <<'END'
systemctl stop teahouse-node
cd /var/lib/teahouse-node
rm teahouse.db*
if systemctl start teahouse-backup || [ -e teahouse.db ]; then exit 1; fi
install -o teahouse /dev/null teahouse.db
if systemctl restart teahouse-backup; then exit 1; fi
[ "$(systemctl show -P SubState teahouse-backup)" = auto-restart ]
systemctl stop teahouse-backup
for saved in ../teahouse-backup/*.db; do [ "$(sqlite3 "$saved" 'SELECT count(*) FROM births')" = 1 ]; done
END
}
