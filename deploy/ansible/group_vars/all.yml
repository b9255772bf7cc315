# Shorthands for the playbooks. Your own variables belong in the inventory.
ansible_pipelining: true
prepared: "{{ hostvars.localhost.preparation }}"
planned: "{{ hostvars.localhost.changes }}"
plan: "{{ planned.machines[inventory_hostname] }}"
patience: "{{ teahouse_timeout | default(600) }}"
paused_before: /etc/teahouse/paused-before.json
consul_api: http://127.0.0.1:8510/v1
consul_headers:
  X-Consul-Token: "{{ (lookup('file', prepared.home ~ '/consul-keys/secrets.json') | from_json).acl.tokens.initial_management }}"
