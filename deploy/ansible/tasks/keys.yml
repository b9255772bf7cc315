- name: Make the directories for secrets
  ansible.builtin.file:
    path: "{{ preparation.home }}/{{ item }}"
    state: directory
    mode: "0700"
  loop: "{{ ['keys'] + ['consul-keys'] * preparation.own_consul }}"

- name: Take over the keys of the one-server guide
  ansible.builtin.include_tasks: fetch.yml
  vars:
    wanted: "{{ preparation.fetch }}"
  when: preparation.fetch | length > 0 and not ansible_check_mode

- name: Create the keys of a new cluster
  ansible.builtin.command:
    argv: ["{{ preparation.tools }}/teahouse-local", keygen, --dir, "{{ keys }}", --nodes, "0", --gateways, "0"]
    creates: "{{ keys }}/authority.pem"
  when: not preparation.fetch and (keys ~ '/authority.pem') is not exists

- name: Create the admin token
  ansible.builtin.command:
    argv: ["{{ preparation.tools }}/teahouse-local", keygen, --dir, "{{ keys }}", --if-missing, --admin-token]
    creates: "{{ keys }}/admin.token"
  when: (keys ~ '/admin.token') is not exists

- name: Issue the certificates that are missing or near their end
  ansible.builtin.command:
    argv: ["{{ preparation.tools }}/teahouse-local", certificate, --dir, "{{ keys }}", "{{ item }}"]
  loop: "{{ preparation.certificates }}"
  changed_when: true

- name: Rotate the TLS session ticket keys
  ansible.builtin.command:
    argv: ["{{ preparation.tools }}/teahouse-local", tickets, "{{ keys }}/tls.tickets"]
  changed_when: true
  when: preparation.adds_ticket_key

- name: Make Consul's secrets
  block:
    - name: Read the secrets of a Consul that was set up by hand
      ansible.builtin.slurp:
        src: /etc/consul.d/consul.hcl
      loop: "{{ preparation.consul_by_hand }}"
      delegate_to: "{{ item }}"
      vars:
        ansible_become: true
      register: by_hand
      no_log: true
      when: preparation.own_consul

    - name: Store Consul's secrets
      ansible.builtin.copy:
        content: "{{ item.value }}"
        dest: "{{ preparation.home }}/consul-keys/{{ item.key }}"
        mode: "0600"
        force: false
      loop: "{{ by_hand.results[0].content | default('') | b64decode | teahouse_consul_secrets | dict2items }}"
      diff: false
      no_log: true
      when: preparation.own_consul
  rescue:
    - name: Show the cause
      ansible.builtin.import_tasks: explain.yml

- name: Create the database accounts
  ansible.builtin.command:
    argv: ["{{ preparation.tools }}/teahouse-node", database, accounts, --db, "file:{{ preparation.database }}", --dir, "{{ preparation.home }}/accounts"]
    creates: "{{ preparation.home }}/accounts/reports.dsn"
  when: preparation.database | length > 0 and (preparation.home ~ '/accounts/reports.dsn') is not exists
