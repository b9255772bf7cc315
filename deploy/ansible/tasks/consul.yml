- name: Write Consul's files
  ansible.builtin.import_tasks: write.yml
  vars:
    files: "{{ plan.setup.consul }}"

- name: Start Consul
  ansible.builtin.systemd:
    name: consul
    enabled: true
    state: restarted
    daemon_reload: true
  when: plan.setup.starts_consul and not ansible_check_mode

- name: Give the cluster its ACL token
  when: inventory_hostname == planned.first and not ansible_check_mode
  vars:
    token: "{{ '' if ansible_check_mode else lookup('file', prepared.home ~ '/consul-keys/teahouse.token') }}"
  block:
    - name: Wait until Consul has a leader, which needs ports 8300 and 8301 between the machines
      ansible.builtin.uri:
        url: "{{ consul_api }}/acl/tokens"
        headers: "{{ consul_headers }}"
      register: tokens
      no_log: true
      until: tokens.status == 200
      retries: "{{ patience | int // 3 }}"
      delay: 2

    - name: Create the token
      ansible.builtin.uri:
        url: "{{ consul_api }}/acl/{{ item.kind }}"
        method: PUT
        headers: "{{ consul_headers }}"
        body_format: json
        body: "{{ item.body }}"
        return_content: true
      loop:
        - kind: policy
          body: {Name: teahouse, Rules: 'service_prefix "teahouse-" { policy = "write" } node_prefix "" { policy = "read" }'}
        - kind: token
          body: {SecretID: "{{ token }}", Policies: [{Name: teahouse}]}
      register: created
      no_log: true
      changed_when: created.status == 200
      failed_when: created.status != 200 and created.content | default('') is not search('already (exists|in use)')
      when: token not in tokens.json | map(attribute='SecretID', default='') # an old Consul lists no secrets
  rescue:
    - name: Show the cause
      ansible.builtin.import_tasks: explain.yml
