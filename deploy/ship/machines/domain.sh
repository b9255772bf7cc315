# The scenario of one domain on several machines; box.sh sources this file.

# set_records N... points the domain at these machines, for the players, the playbook and the CA. The CA uses only the first.
set_records() { { echo '127.0.0.1 localhost'; printf '10.0.0.%s play.example.org\n' "$@"; } >"$box/hosts"; }

serves_domain() { curl -fsS -m 10 -o /dev/null --connect-to "::10.0.0.$1:" https://play.example.org/readyz; }

# check_certificates N... waits until these machines serve the domain, and fails unless each has its own key.
check_certificates() {
  local n keys
  for n; do eventually serves_domain "$n"; done
  keys=$(for n; do
    openssl s_client -connect "10.0.0.$n:443" -servername play.example.org </dev/null 2>/dev/null | openssl x509 -noout -pubkey | cksum
  done)
  [ "$(sort -u <<<"$keys" | wc -l)" = $# ]
}

# check_resumption FIRST SECOND resumes a TLS session of one machine at another.
check_resumption() {
  local connect=(openssl s_client -tls1_2 -servername play.example.org -connect)
  "${connect[@]}" "10.0.0.$1:443" -sess_out "$box/session" </dev/null >/dev/null 2>&1
  quietly "${connect[@]}" "10.0.0.$2:443" -sess_in "$box/session" </dev/null
  said 'Reused, TLS'
}

# cut_power N disconnects a machine before it kills the processes, so that no peer sees a connection close.
cut_power() {
  ssh -O exit "root@10.0.0.$1" 2>/dev/null || true
  ip link delete "vb-m$1"
  kill -KILL $(cat "/sys/fs/cgroup/unified/m$1/payload/init.scope/cgroup.procs")
  eventually grep -qx 'populated 0' "/sys/fs/cgroup/unified/m$1/cgroup.events"
}

# players_on N... counts the connections from the operator's computer to these gateways.
players_on() {
  local n
  for n; do ss -Htn state established dst "10.0.0.$n:443"; done | wc -l
}

has_all_players() { [ "$(players_on "$@")" -ge 8 ]; }

settled_hands() { sql -e 'SELECT count(*) FROM teahouse.settlements'; }

has_settled() { [ "$(settled_hands)" -ge "$1" ]; }

# prepare_three boots three machines, and writes the guide's inventory with a game of short rounds.
prepare_three() {
  start_stores
  boot 1 2 3
  cp -r "$input/python" ~/mygame
  cp "$(command -v consul)" ~/teahouse/consul
  inventory "Three machines"
}

scenario_domain() { # a new cluster with an address record for each machine: a swarm plays over TLS while each in turn is switched off
  local n others
  prepare_three
  set_records 1 2 3
  step "install"
  site
  check_certificates 1 2 3
  check_resumption 1 2
  block $guide "The domain" | sed s/203.0.113.3/10.0.0.3/ | quietly bash -e
  start_swarm wss://play.example.org --mode quiz --db "file:$HOME/teahouse/admin.dsn"

  for n in 1 2 3; do
    others=($((n % 3 + 1)) $(((n + 1) % 3 + 1)))
    set_records "$n" "${others[@]}"
    eventually admin "$n" check "node-$n"
    step "machine $n is switched off, with $(players_on "$n") players"
    cut_power "$n"
    eventually has_all_players "${others[@]}"
    step "all players are on the other machines"
    eventually has_settled $(($(settled_hands) + 4))
    [ "$n" != 3 ] || break
    power_on "$n" >>"$log/console-$n" 2>&1 &
    eventually serves_domain "$n"
  done
  stop_swarm
  [ "$(grep -c 'Issued certificate' "$log/pebble")" = 3 ]

  step "an order fails at the dead machine's record, and succeeds once that is deleted"
  on 2 'rm -r /var/lib/teahouse-gateway/acme && systemctl restart teahouse-gateway'
  eventually on 2 'journalctl -u teahouse-gateway | grep "will retry.*10.0.0.3"'
  set_records 1 2
  check_certificates 1 2
}
