# Raises the cluster level to the highest that the nodes support. After that, the previous release cannot run.
- name: Raise the cluster level
  hosts: teahouse
  gather_facts: false
  become: true
  any_errors_fatal: true
  tasks:
    - name: Raise it from the first machine
      vars:
        leaving: "{{ groups.teahouse | map('extract', hostvars, 'teahouse_remove') | map('default', false) | map('ternary', true, false) }}"
      when: inventory_hostname == groups.teahouse[leaving.index(false)]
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
