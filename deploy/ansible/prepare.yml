# The start of site.yml and grow.yml: checks the inventory, makes the keys, and plans the changes to the machines.
- name: Inspect
  ansible.builtin.import_playbook: inspect.yml

- name: Prepare on this computer
  hosts: localhost
  gather_facts: false
  any_errors_fatal: true
  vars:
    ansible_become: false
    keys: "{{ preparation.home }}/keys"
  tasks:
    - name: Check the inventory
      ansible.builtin.set_fact:
        preparation: "{{ hostvars | teahouse_preparation(groups.teahouse | default([]), growing | default(false)) }}"

    - name: Refuse a wrong inventory
      ansible.builtin.fail:
        msg: "{{ ['No machine was changed.'] + preparation.problems }}"
      when: preparation.problems | length > 0

    - name: Make the keys and accounts
      ansible.builtin.import_tasks: tasks/keys.yml

    - name: Build the Go game
      ansible.builtin.command:
        argv: [go, build, -trimpath, -buildvcs=false, -o, "{{ preparation.home }}/build/teahouse-node", .]
        chdir: "{{ preparation.game }}"
      environment: {CGO_ENABLED: "0", GOOS: linux, GOARCH: "{{ preparation.goarch }}"}
      check_mode: false
      changed_when: false
      when: preparation.go_game

    - name: Plan
      block:
        - name: Compare the machines with the inventory
          ansible.builtin.set_fact:
            changes: "{{ hostvars | teahouse_changes(groups.teahouse) }}"
          no_log: "{{ preparation.secret_settings }}"
      rescue:
        - name: Show the cause
          ansible.builtin.import_tasks: tasks/explain.yml

    - name: Show the plan
      ansible.builtin.debug:
        msg: "{{ changes.summary }}"

    - name: Pack the game
      ansible.builtin.command:
        argv:
          - "{{ ansible_playbook_python }}"
          - "{{ playbook_dir }}/planner/game.py"
          - "{{ preparation.game }}"
          - "{{ preparation.home }}/build/game.tar"
      changed_when: false
      when: changes.packs

    - name: Migrate the database
      ansible.builtin.command:
        argv: ["{{ preparation.tools }}/teahouse-node", database, migrate, --db, "file:{{ preparation.home }}/accounts/migration.dsn"]
      changed_when: true
      when: preparation.database | length > 0 and changes.migrates and not changes.grows
