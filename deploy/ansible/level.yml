# Raises the cluster level to the highest that the nodes support. After that, the previous release cannot run.
- name: Check the inventory
  hosts: localhost
  gather_facts: false
  any_errors_fatal: true
  tasks:
    - name: Refuse an inventory without machines
      ansible.builtin.fail:
        msg: The level was not changed. The group "teahouse" has no machine; check -i FILE, and any warnings above.
      when: groups.teahouse | default([]) | length == 0

- name: Raise the cluster level
  hosts: teahouse
  gather_facts: false
  become: true
  any_errors_fatal: true
  tasks:
    - name: Raise it from the first machine
      vars:
        leaving: "{{ ansible_play_hosts_all | map('extract', hostvars, 'teahouse_remove') | map('default', false) | map('ternary', true, false) }}"
      when: inventory_hostname == ansible_play_hosts_all[leaving.index(false)]
      block:
        - name: Read the settings
          teahouse_state:
          register: inspection
          no_log: true

        - name: Read the levels
          ansible.builtin.command:
            argv: "{{ inspection.state | teahouse_admin + ['level', '--json'] }}"
          register: level
          check_mode: false
          changed_when: false

        - name: Raise the level, one step at a time
          ansible.builtin.command:
            argv: "{{ inspection.state | teahouse_admin + ['level', 'raise'] }}"
          vars:
            levels: "{{ level.stdout | from_json }}"
          loop: "{{ range(levels.level + 1, levels.nodes | map(attribute='max_level') | max + 1) | list }}"
          changed_when: true
      rescue:
        - name: Show the cause
          ansible.builtin.import_tasks: tasks/explain.yml
