# The scenarios of the playbooks; box.sh sources this file.

guide=deploy/docs/en/guides/ansible.md
inventory_file=~/teahouse/inventory.yml
previous=$input/previous

# type_here HEADING [N] runs a block of the Ansible guide.
type_here() {
  block $guide "$@" >"$box/block"
  quietly env ANSIBLE_CONFIG=deploy/ansible/ansible.cfg PATH="$PWD/bin:$PATH" bash -e "$box/block" </dev/null
}

# playbook opens its own standard input, because Ansible refuses a shared one that another process has made non-blocking.
playbook() { ANSIBLE_CONFIG=deploy/ansible/ansible.cfg quietly ansible-playbook "deploy/ansible/$1.yml" "${@:2}" </dev/null; }

site() { playbook site "$@"; }

# refused TEXT [ARGUMENT...] expects site.yml to fail with a message.
refused() { fails site "${@:2}" >/dev/null && said "$1"; }

said() { grep -qE -- "$1" <(tr -s '\n ' ' ' <"$log/last") || { echo "the output lacks: $1"; tail -n 30 "$log/last" | cut -c1-600; return 1; }; }

# inventory HEADING writes the inventory that the guide has there.
inventory() { block $guide "$1" | install -D /dev/stdin "$inventory_file"; }

set_variable() { sed -i "/^    $1:/d" "$inventory_file" && echo "    $1: $2" >>"$inventory_file"; }

# set_machines replaces the inventory's lines of the machines that standard input names.
set_machines() {
  local line
  while IFS= read -r line; do sed -i -e "/^${line%%:*}:/d" -e "/^  vars:/i\\$line" "$inventory_file"; done
}

# admin N ARGUMENT... uses the playbook's token, or else that of the one-server guide.
admin() { on "$1" teahouse-node admin "${@:2}" --server 127.0.0.1:7710 --token-file '$(ls {/etc,/root}/teahouse/admin.token 2>/dev/null | head -1)'; }

has_members() { [ "$(admin "$1" members --json | jq -r 'map(.name | ltrimstr("node-")) | join(" ")')" = "$*" ]; }

processes() { for n; do on "$n" systemctl show -P MainPID teahouse-node teahouse-gateway teahouse-registry consul; done; }

# check_unchanged N... runs site.yml, which must change and restart nothing.
check_unchanged() {
  local before
  before=$(processes "$@")
  site -v --diff
  fails grep -E 'changed=[1-9]|discovered Python' "$log/last"
  has_old_consul || fails grep 'TASK \[Create the' "$log/last" # an old one does not show that the token exists
  [ "$(processes "$@")" = "$before" ]
}

# check_secrets N... fails if any output so far has a secret, or a machine has the CA's key.
check_secrets() {
  local n
  {
    printf '%s\n' secret-oolong secret-sencha secret-matcha
    find ~/teahouse -type f \( -name '*.key' -o -name '*.token' -o -name authority.pem \) -exec grep -hv -e ----- {} +
    find ~/teahouse -name '*.dsn' -exec sed -E 's/^mysql:[^:]*:(.*)@.*/\1/' {} +
    find ~/teahouse -name secrets.json -exec jq -r '.encrypt, .acl.tokens.agent' {} +
  } | grep -E '.{12}' >"$box/secrets"
  fails grep -Ff "$box/secrets" "$log/all"
  for n; do
    fails on "$n" grep -rlF -e "$(sed -n '/BEGIN.*KEY/{n;p}' ~/teahouse/keys/authority.pem)" /etc /root /opt /tmp
  done
}

add_sudoer() {
  on "$1" 'useradd -m -G sudo deploy && chpasswd <<<deploy:secret-matcha && cp -r .ssh ~deploy && chown -R deploy: ~deploy'
}

# take_over_server is the short test of the playbook, on the machine that scenario_server has installed by hand.
take_over_server() {
  local before
  step "the playbook takes over"
  inventory Install
  cp -r "$input/python" ~/mygame
  install -D /dev/stdin ~/mygame/data/words.txt <<<oolong
  echo 'open("data/words.txt").close()' >>~/mygame/rules.py
  add_sudoer 1
  set_variable ansible_user deploy
  refused 'Missing sudo password.*--ask-become-pass'
  set_variable ansible_become_password secret-matcha
  before=$(processes 1)
  site --check --diff
  said '\+ game: \["python3 /opt/teahouse/game-'
  [ "$(processes 1)" = "$before" ]
  [ ! -e ~/teahouse/keys ]
  type_here Install 2
}

scenario_cluster() { # the Ansible guide with a JavaScript game: one server, an upgrade, three machines, five, a failed upgrade, and three
  start_stores
  boot 1 2 3 4 5
  cp -r "$input/javascript" ~/mygame
  cp "$(command -v consul)" ~/teahouse/consul

  step "one server with release 0.5.0"
  inventory Install
  set_variable teahouse_programs "$previous/bin"
  type_here Install 2
  type_here Install 3
  eventually site_is_up
  start_swarm wss://play.example.org --mode quiz

  step "upgrade"
  inventory Install
  site
  [ "$(admin 1 level --json | jq '.level < .nodes[0].max_level')" = true ]
  type_here Upgrade
  [ "$(admin 1 level --json | jq '.level == .nodes[0].max_level')" = true ]
  stop_swarm

  step "three machines"
  open_matches
  inventory "Three machines"
  refused 'run grow.yml'
  type_here "Grow one server"
  has_members 1 2 3
  visit spread
  start_swarm wss://play.example.org --mode quiz --db "file:$HOME/teahouse/admin.dsn"

  step "five machines"
  block $guide "Add and remove machines" 1 | set_machines
  site
  has_members 1 2 3 4 5
  check_sandbox 5 teahouse-gateway
  check_failed_upgrade

  step "missing lines remove nothing"
  inventory "Three machines"
  check_unchanged 1 2 3 4 5
  said 'node-5: a member without a line'

  step "three machines again, and a certificate near its end"
  bin/teahouse-local certificate --dir ~/teahouse/keys --days 20 node/node-2 >/dev/null
  on 2 'cat >/etc/teahouse/node/tls.crt' <~/teahouse/keys/certs/node-2/tls.crt
  on 2 'cat >/etc/teahouse/node/tls.key' <~/teahouse/keys/certs/node-2/tls.key
  block $guide "Add and remove machines" 2 | set_machines
  site
  has_members 1 2 3
  fails on 4 'pgrep teahouse || pgrep consul || test -e /etc/teahouse'
  on 2 openssl x509 -checkend 31536000 -noout -in /etc/teahouse/node/tls.crt >/dev/null
  check_unchanged 1 2 3
  stop_swarm

  step "back up and restore"
  on 1 systemctl start teahouse-backup
  [ "$(on 1 'sqlite3 "$(ls /var/lib/teahouse-backup/*Z-*.db | tail -1)" "SELECT count(*) FROM accounts"')" = 2 ]
  visit after
  inventory "Three machines"
  check_restore
  check_secrets 1 2 3
  [ "$(grep -c 'Issued certificate' "$log/pebble")" = 5 ] # one for each machine
}

# check_failed_upgrade tries release 0.5.0's node, which cannot run at the raised level.
check_failed_upgrade() {
  local others
  step "a failed upgrade"
  others=$(processes 2 3 4 5)
  refused 'The rollout stopped at node-1.*To go back' -e teahouse_programs="$previous/bin" -e '{"teahouse_timeout": 30}'
  [ "$(processes 2 3 4 5)" = "$others" ]
  site
  [ "$(processes 2 3 4 5)" = "$others" ]
  on 1 sha256sum /usr/bin/teahouse-node | grep -q "^$(sha256sum <bin/teahouse-node | cut -d' ' -f1)"
}

check_restore() {
  local keys
  admin 1 objects bucket set notes --owner us >/dev/null
  keys=$(admin 1 objects key make us 2>/dev/null | sed -n 's/^AWS_[A-Z_]*KEY[A-Z_]*=//p' | paste -sd:)
  s3() { curl -fsS --aws-sigv4 aws:amz:us-east-1:s3 --user "$keys" -H x-amz-content-sha256:UNSIGNED-PAYLOAD "$@" --connect-to ::10.0.0.3: https://play.example.org/objects/notes/page; }
  eventually s3 -T $guide
  back_up
  playbook restore -e teahouse_dump=false -e teahouse_objects=backup/blobs -e teahouse_replace=true
  eventually s3 -o "$box/page"
  cmp "$box/page" $guide
  quietly bin/teahouse-bench swarm --addr wss://play.example.org --mode quiz --db "file:$HOME/teahouse/admin.dsn" --players 8 --pace 10ms --duration 5s
}

# type_previous PAGE FIRST LAST runs blocks of one of release 0.5.0's guides in one shell.
type_previous() {
  local commands
  commands=$(awk -v first="$2" -v last="$3" '/^```/ { on = $0 == "```bash" && ++n >= first && n <= last; next } on' "$previous/$1")
  (cd "$previous" && quietly timeout "$patience" bash -ec "${commands/10.0.0.4:6379/10.0.0.254:6380}")
}

# reach_base_level upgrades to release 0.9.0 and raises the level, because this build joins no running cluster below level 16.
reach_base_level() {
  site -e teahouse_programs="$input/base/bin"
  playbook level
}

scenario_takeover() { # three machines that release 0.5.0's guides have grown: a rolling upgrade under a swarm, and a lost machine's replacement
  local n
  start_stores
  boot 1 2 3 4
  step "one server, and then three, by hand"
  check_out 1 "$previous"
  type_on 1 "$previous/$server_guide" Install 1
  eventually site_is_up
  cp ~/teahouse/admin.dsn ~/teahouse-admin.dsn
  cp ~/teahouse/redis.password ~/teahouse-redis.password
  for n in 1 2 3; do # as Consul's package does
    cp "$(command -v consul)" "$box/m$n/root/usr/bin/"
    on $n 'useradd --system consul && install -d -o consul /etc/consul.d /opt/consul && cat >/usr/lib/systemd/system/consul.service' <deploy/ansible/templates/consul.service
  done
  type_previous deploy/docs/en/guides/three-servers.md 1 7

  step "the playbook takes over, and upgrades"
  start_swarm wss://play.example.org --db "file:$HOME/teahouse/admin.dsn"
  cp "$(command -v consul)" ~/teahouse/consul
  inventory "Three machines"
  sed -i /teahouse_game/d "$inventory_file"
  site --check --diff
  reach_base_level
  site --diff
  check_unchanged 1 2 3
  on 1 systemctl start teahouse-backup

  step "a machine is lost"
  on 3 systemctl poweroff --force --force 2>/dev/null || true
  printf '    %s\n' 'node-3: {ansible_host: 10.0.0.3, teahouse_remove: dead}' 'node-4: {ansible_host: 10.0.0.4}' | set_machines
  site
  has_members 1 2 4
  [ "$(on 4 curl -s 127.0.0.1:8510/v1/status/peers | jq 'index("10.0.0.4:8300") != null')" = true ]
  stop_swarm
  check_secrets 1 2 4
}

scenario_embedded() { # three machines with the embedded registry from release 0.5.0's guide: a takeover, and then a Go game
  start_stores
  boot 1 2 3
  cp ~/teahouse/admin.dsn ~/teahouse-admin.dsn
  type_previous deploy/systemd/README.md 1 2
  inventory "Three machines"
  sed -i -E '/teahouse_(game|domain|consul|redis)/d' "$inventory_file"
  refused 'set teahouse_registry: teahouse://10.0.0.1:8500'
  set_variable teahouse_registry teahouse://10.0.0.1:8500
  start_swarm 10.0.0.1:7700,10.0.0.2:7700 --db "file:$HOME/teahouse/admin.dsn"
  reach_base_level
  set_variable teahouse_game "$input/go"
  site
  stop_swarm
  admin 2 queues set - <"$input/go/queues.json" >/dev/null
  quietly bin/teahouse-bench swarm --addr 10.0.0.3:7700 --mode quiz --players 8 --pace 10ms --duration 5s
  check_unchanged 1 2 3
  sed -i /teahouse_game/d "$inventory_file"
  refused 'node-1 runs a game'
}

scenario_fresh() { # a new cluster of three machines without a domain, one of them with SSH on another port
  start_stores
  boot 1 2 3
  on 3 'echo Port 2222 >/etc/ssh/sshd_config.d/port.conf && systemctl reload ssh'
  cp "$(command -v consul)" ~/teahouse/consul
  inventory "Three machines"
  sed -i -E '/teahouse_(game|domain)/d' "$inventory_file"
  echo '    node-3: {ansible_host: 10.0.0.3, ansible_port: 2222}' | set_machines
  site --check --diff
  fails on 1 test -e /etc/teahouse
  site --diff
  has_members 1 2 3
  ssh -p 2222 -o ControlPath=none root@10.0.0.3 nft list table inet teahouse >/dev/null
  quietly bin/teahouse-bench swarm --addr 10.0.0.3:7700 --db "file:$HOME/teahouse/admin.dsn" --players 8 --pace 10ms --duration 5s
  check_secrets 1 2
}
