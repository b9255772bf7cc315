- name: Drain the node
  ansible.builtin.command:
    argv: "{{ ['timeout', '-v', patience] + planned.admin + ['drain', inventory_hostname, '--wait'] + ['--dead'] * plan.dead }}"
  delegate_to: "{{ planned.first }}"
  throttle: 1
  changed_when: true
  when: plan.drain

- name: Stop the gateway and disable the units
  ansible.builtin.command:
    argv: "{{ ['systemctl', 'disable', '--now'] + plan.units }}"
  throttle: 1
  changed_when: true
  when: plan.units | length > 0

- name: Remove the Consul agent
  block:
    - name: Leave Consul
      ansible.builtin.shell: CONSUL_HTTP_TOKEN=$(cat) consul leave -http-addr 127.0.0.1:8510 && systemctl disable --now consul
      args:
        stdin: "{{ consul_headers['X-Consul-Token'] }}"
      throttle: 1
      changed_when: true
      no_log: true
      when: prepared.own_consul and 'consul.service' in inspection.state.active | default([]) and not ansible_check_mode
  rescue:
    - name: Show the cause
      ansible.builtin.import_tasks: explain.yml

- name: Set the node's data aside, so that the machine can join again
  ansible.builtin.command:
    cmd: mv --backup=numbered -T /var/lib/teahouse-node /var/lib/teahouse-removed
    removes: /var/lib/teahouse-node
  when: plan.reachable

- name: Delete the credentials and settings
  ansible.builtin.file:
    path: "{{ item }}"
    state: absent
  loop: "{{ ['/etc/consul.d', '/opt/consul'] * prepared.own_consul + ['/etc/teahouse'] }}"
  diff: false
  when: plan.reachable
