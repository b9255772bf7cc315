# Collects the machines' current state for the planner. It changes nothing.
- name: Inspect the machines
  hosts: teahouse
  gather_facts: false
  become: true
  tasks:
    - name: Refuse --limit
      ansible.builtin.fail:
        msg: The playbook needs all machines to decide what is safe. It skips those that match the inventory.
      when: ansible_limit is defined

    - name: Refuse the variables of restore.yml
      ansible.builtin.fail:
        msg: Only restore.yml takes teahouse_dump, teahouse_objects, teahouse_accept_missing, teahouse_undo_all and teahouse_replace. Pass them to it with -e.
      when:
        - restoring is not defined
        - teahouse_dump is defined or teahouse_objects is defined or teahouse_accept_missing is defined or teahouse_replace is defined
          or teahouse_undo_all is defined

    - name: Read the files and units
      teahouse_state:
        ssh_port: "{{ ansible_port | default(22) }}"
      register: inspection
      no_log: true # it has the checksums of secrets; the next play reports a failure
      ignore_unreachable: true
      ignore_errors: true # failed_when does not cover a failure of sudo
      failed_when: false

    - name: List the cluster's members
      ansible.builtin.command:
        argv: "{{ ['timeout', '20'] + inspection.state | teahouse_admin + ['members', '--json'] }}"
      register: member_list
      check_mode: false
      changed_when: false
      failed_when: false
      when: "'teahouse-gateway.service' in inspection.state.active | default([])"
