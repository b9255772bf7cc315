# Every step may be repeated after an interruption. The new settings take effect last.
- name: Copy the database
  vars:
    sqlite: /var/lib/teahouse-node/teahouse.db
    migration:
      - {path: /etc/teahouse/node/migration.dsn, source: "{{ prepared.home }}/accounts/migration.dsn", owner: teahouse, mode: "0600", secret: true}
    next_settings: "{{ plan.rollout.files.texts | selectattr('path', 'eq', '/etc/teahouse/teahouse.yaml') | first }}"
  block:
    - name: Write the migration account and the next settings
      teahouse_files:  # noqa: args[module]
        files: "{{ (migration + [next_settings | combine({'path': '/etc/teahouse/next.yaml'})]) | teahouse_contents }}"

    - name: Back up
      ansible.builtin.systemd:
        name: teahouse-backup
        state: restarted # a start would wait for the repetition of a failed run
      when: "'teahouse-node.service' in inspection.state.active"

    - name: Stop the server
      ansible.builtin.command:
        argv: "{{ ['systemctl', 'stop', 'teahouse-gateway', 'teahouse-node'] + ['teahouse-gateway.socket'] | intersect(inspection.state.active) }}"
      changed_when: true

    - name: Copy and verify every row
      ansible.builtin.command: runuser -u teahouse -- teahouse-node database copy --db sqlite:{{ sqlite }} --to file:{{ migration[0].path }}
      changed_when: true
      when: plan.on_sqlite

  rescue:
    - name: Continue on SQLite
      ansible.builtin.shell: |
        set -e
        [ -d /var/lib/teahouse-node/data ]
        systemctl -q is-active teahouse-node || runuser -u teahouse -- teahouse-node database copy --db sqlite:{{ sqlite }} --undo
        timeout -v {{ patience }} systemctl start teahouse-node teahouse-gateway
      register: resumed
      changed_when: true
      failed_when: false
      ignore_unreachable: true

    - name: Stop growing
      ansible.builtin.fail:
        msg: "{{ resumed.stderr_lines | default([]) + [failure, running if resumed.rc | default(1) == 0 else stopped, advice] }}"
      vars:
        failure: The database was not copied. The step "{{ ansible_failed_task.name }}" failed.
        running: The server runs on SQLite again.
        stopped: The server could NOT be started on SQLite again, and may be down.
        advice: Correct the cause above, and run grow.yml again.

  always:
    - name: Delete the migration account
      ansible.builtin.file:
        path: "{{ migration[0].path }}"
        state: absent

- name: Start the server as the cluster's first machine
  ansible.builtin.shell: |
    set -e
    cd /var/lib/teahouse-node
    if [ -d data ]; then
      find data -mindepth 1 -maxdepth 1 -exec mv -t . {} +
      rmdir data
    fi
    mv /etc/teahouse/next.yaml /etc/teahouse/teahouse.yaml
    timeout -v {{ patience }} systemctl start teahouse-node teahouse-gateway
  changed_when: true
