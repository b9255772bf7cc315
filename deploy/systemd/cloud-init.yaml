#cloud-config
# User data for the nodes of an autoscaling group; see deploy/docs/en/operating/scaling.md. Replace the address and the token.
#
# The machine image has the programs, your game and the unit, and has never run a node. At the top of the repository:
#
#   install bin/teahouse-* /usr/bin/
#   install -m 0644 deploy/systemd/teahouse-node.service /etc/systemd/system/
#   useradd --system --home-dir /nonexistent --shell /usr/sbin/nologin teahouse
#
# At shutdown, that unit keeps the network up until the node has stopped, and gives it a minute more than --stop-wait.
write_files:
  - path: /etc/teahouse/teahouse.yaml
    permissions: "0644"
    content: |
      node:
        join: [nodes.example.internal] # a name with the addresses of several nodes, or a list of addresses
        join-token-file: /etc/teahouse/node/node.token
        data: /var/lib/teahouse-node/data
        status: 127.0.0.1:7780 # /readyz, for a lifecycle hook
  - path: /etc/teahouse/node/node.token
    permissions: "0600"
    content: |
      NODE_TOKEN
runcmd:
  - [chown, -R, "teahouse:", /etc/teahouse]
  # The boot must not wait for the join, which lasts for as long as the cluster is unreachable.
  - [systemctl, enable, --now, --no-block, teahouse-node]
