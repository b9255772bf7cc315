# Grows one server into the inventory's machines; see deploy/docs/en/guides/ansible.md. Play pauses while the database is copied.
- name: Prepare
  ansible.builtin.import_playbook: prepare.yml
  vars:
    growing: true

- name: Move the first server to the cluster's database and registry
  hosts: teahouse
  gather_facts: false
  become: true
  any_errors_fatal: true
  tasks:
    - name: Check the first server
      when: plan.stage == 'grow'
      block:
        - name: Read its cluster level
          ansible.builtin.command:
            argv: "{{ inspection.state | teahouse_admin + ['level', '--json'] }}"
          register: level
          check_mode: false
          changed_when: false
          when: "'teahouse-node.service' in inspection.state.active"

        - name: Refuse an upgrade in the same step
          ansible.builtin.fail:
            msg: No machine was changed. First run site.yml and level.yml with these programs and this game, and an inventory of this server alone.
          vars:
            levels: "{{ level.stdout | default('{}') | from_json }}"
          when: plan.upgrades or (levels | length > 0 and levels.level < levels.nodes[0].max_level)

    - name: Set up
      ansible.builtin.include_tasks: tasks/setup.yml
      when: planned.grows | length > 0 and plan.setup is defined

    - name: Copy the database
      ansible.builtin.include_tasks: tasks/copy.yml
      when: plan.stage == 'grow' and not ansible_check_mode

    - name: Stop here, because the rest depends on the copy
      ansible.builtin.debug:
        msg: grow.yml would now stop the server, copy its database, start it again and add the other machines.
      when: plan.stage == 'grow' and ansible_check_mode

- name: Add the other machines
  ansible.builtin.import_playbook: site.yml
  vars:
    growing: "{{ ansible_check_mode }}"
