# Changes that interrupt nothing, and so run on all machines at once.
- name: Install packages
  ansible.builtin.apt:
    name: "{{ plan.setup.packages + ['netbase'] }}"
    update_cache: true
  when: plan.setup.packages | length > 0 and not ansible_check_mode

- name: Add users
  ansible.builtin.user:
    name: "{{ item }}"
    system: true
    home: /nonexistent
    create_home: false
    shell: /usr/sbin/nologin
  loop: "{{ plan.setup.users }}"

- name: Install the firewall
  ansible.builtin.template:
    src: nftables.conf.j2
    dest: /etc/nftables.conf
    mode: "0644"
    backup: true
    validate: /usr/sbin/nft -f %s # loads all the rules or none, so the file is saved only if they work
  vars:
    firewall: "{{ plan.firewall }}"
  when: plan.firewall | length > 0

- name: Load the firewall at boot
  ansible.builtin.systemd:
    name: "{{ item }}"
    enabled: true
  loop: "{{ plan.setup.enable }}"
  when: not ansible_check_mode

- name: Set up Consul
  ansible.builtin.include_tasks: consul.yml
  when: prepared.own_consul

- name: Remove the drop-in with which releases up to 0.9.0 ran mariadb-dump
  ansible.builtin.file:
    path: /etc/systemd/system/teahouse-backup.service.d/mariadb.conf
    state: absent
  when: plan.setup.starts_timer

- name: Write the credentials and the backup's units
  ansible.builtin.import_tasks: write.yml
  vars:
    files: "{{ plan.setup.files }}"

- name: Start the backup timer
  ansible.builtin.systemd:
    name: teahouse-backup.timer
    enabled: true
    state: started
    daemon_reload: true
  when: plan.setup.starts_timer and not ansible_check_mode

- name: Remove the CA's key from the server, now that this computer has it
  ansible.builtin.file:
    path: /root/teahouse/authority.pem
    state: absent
  when: inventory_hostname == prepared.key_holder
