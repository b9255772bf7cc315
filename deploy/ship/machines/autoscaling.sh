# The scenario of an autoscaling group; box.sh sources this file.

user_data=deploy/systemd/cloud-init.yaml
first_keys=/var/lib/teahouse-node/data/keys

scenario_autoscaling() { # two machines join with the cloud-init example, and one is switched off under an audited swarm
  local n
  start_stores
  boot 1 2 3
  for n in 1 2 3; do
    check_out $n .
    sed -n 's/^#   //p' $user_data | quietly on $n 'cd source && bash -e'
  done

  step "the first node and a gateway"
  on 1 'install -D -m 0600 -o teahouse /dev/stdin /etc/teahouse/db.dsn' <~/teahouse/admin.dsn
  on 1 'cat >/etc/teahouse/teahouse.yaml' <<<'node: {init: true, db: "file:/etc/teahouse/db.dsn", data: /var/lib/teahouse-node/data}'
  on 1 systemctl start teahouse-node
  on 1 systemd-run -q --uid teahouse -p StateDirectory=gateway teahouse-gateway --join 10.0.0.1 --join-token-file $first_keys/gateway.token \
    --data /var/lib/gateway/data --listen 10.0.0.1:7700

  step "two machines join"
  for n in 2 3; do apply_user_data $n; done
  for n in 2 3; do eventually on $n curl -fsS http://127.0.0.1:7780/readyz; done
  quietly first_admin members --wait
  first_admin members --json | jq -e 'length == 3' >/dev/null

  step "one is switched off"
  start_swarm 10.0.0.1:7700 '--threshold=disconnects<1'
  on 3 systemctl poweroff || true
  eventually grep -q 'has been shut down' "$log/console-3"
  # Only a node that still had its network can have told the cluster.
  first_admin members --json | jq -e 'map(select(.name | startswith("m3-")) | .stopped) == [true]' >/dev/null
  stop_swarm
}

first_admin() { on 1 runuser -u teahouse -- teahouse-node admin --data /var/lib/teahouse-node/data "$@"; }

# apply_user_data N stands in for the modules write_files and runcmd of cloud-init, which the machines lack.
apply_user_data() {
  sed "s/nodes.example.internal/10.0.0.1/; s|NODE_TOKEN|$(on 1 cat $first_keys/node.token)|" $user_data |
    /usr/bin/python3 -c 'import json, sys, yaml; json.dump(yaml.safe_load(sys.stdin), sys.stdout)' |
    jq -r '(.write_files[] | @sh "printf %s \(.content) | install -D -m \(.permissions) /dev/stdin \(.path)"), (.runcmd[] | @sh)' |
    quietly on "$1" bash -e
}
