# Restores a backup onto the inventory's machines, blank or not; see deploy/docs/en/operating/backup.md. It can be repeated.
- name: Inspect
  ansible.builtin.import_playbook: inspect.yml
  vars:
    restoring: true

- name: Prepare the backup on this computer
  hosts: localhost
  gather_facts: false
  any_errors_fatal: true
  vars:
    ansible_become: false
  tasks:
    - name: Check the inventory and the backup
      ansible.builtin.set_fact:
        restoration: "{{ hostvars | teahouse_restoration(groups.teahouse | default([])) }}"

    - name: Refuse the restore
      ansible.builtin.fail:
        msg: "{{ ['Nothing was changed.'] + restoration.problems }}"
      when: restoration.problems | length > 0

    - name: Pack the data
      ansible.builtin.command:
        argv: "{{ [ansible_playbook_python, playbook_dir ~ '/load_backup.py', 'pack', restoration | to_json] }}"
      changed_when: false

- name: Replace the data
  hosts: teahouse
  gather_facts: false
  become: true
  any_errors_fatal: true
  vars:
    restore: "{{ hostvars.localhost.restoration }}"
    is_first: "{{ inventory_hostname == restore.first }}"
    next_data: /var/lib/teahouse-restoring
  tasks:
    - name: Upload the data
      ansible.builtin.copy:
        src: "{{ restore.archive }}"
        dest: "{{ next_data }}.tar"
        mode: "0600"
      diff: false
      when: is_first and not ansible_check_mode

    # systemd hands the directory to the node's user when the node starts.
    - name: Unpack it beside the current data
      ansible.builtin.shell: |
        set -e
        umask 077
        rm -rf {{ next_data }}
        mkdir -p {{ next_data }}/objects
        if [ -e {{ next_data }}.tar ]; then
          tar -C {{ next_data }} --no-same-owner -xf {{ next_data }}.tar
          rm {{ next_data }}.tar
        fi
      changed_when: true

    # A node waits for its peers unless all are stopping, and Ansible works on only a few machines at a time.
    - name: Ask all nodes to stop
      ansible.builtin.command: systemctl stop --no-block {{ restore.stop[inventory_hostname] | join(' ') }}
      changed_when: true
      when: restore.stop[inventory_hostname] | length > 0

    - name: Wait until they have stopped
      ansible.builtin.command: systemctl stop {{ restore.stop[inventory_hostname] | join(' ') }}
      changed_when: true
      when: restore.stop[inventory_hostname] | length > 0

    - name: Save the database, and load the backup
      ansible.builtin.command:
        argv: "{{ [ansible_playbook_python, playbook_dir ~ '/load_backup.py', 'load', restore | to_json] }}"
      delegate_to: localhost
      vars:
        ansible_become: false
      register: loaded
      changed_when: true
      when: is_first and restore.database | length > 0

    - name: Keep the deletions, bans, password changes and revocations in a SQLite database
      when: is_first and restore.database | length == 0 and not ansible_check_mode
      block:
        - name: Fetch the database
          ansible.builtin.fetch:
            src: "/var/lib/teahouse-node/{{ item }}"
            dest: "{{ restore.fetched }}/"
            flat: true
            fail_on_missing: false
          loop: [teahouse.db, teahouse.db-wal]

        - name: Carry them over into the backup
          ansible.builtin.command:
            argv: "{{ [ansible_playbook_python, playbook_dir ~ '/load_backup.py', 'carry', restore | to_json] }}"
          delegate_to: localhost
          vars:
            ansible_become: false
          register: carried
          changed_when: carried.stdout | length > 0

        - name: Upload the result
          ansible.builtin.copy:
            src: "{{ restore.replacing }}/teahouse.db"
            dest: "{{ next_data }}/teahouse.db"
            mode: "0600"
          diff: false
          when: carried.stdout | length > 0

    # Objects never change, so the current ones stay in service, as hard links. The directories may be mount points.
    - name: Set the current data aside, and put the backup in its place
      ansible.builtin.shell: |
        set -e
        umask 077
        rm -f {{ paused_before }}
        for old in {{ restore.replaced | join(' ') }}; do
          [ -d $old ] && [ -n "$(ls -A $old)" ] || continue
          kept={{ restore.kept_there }}/$(basename $old)
          mkdir -p $kept
          find $old -mindepth 1 -maxdepth 1 -exec mv -t $kept {} +
          [ ! -d $kept/objects ] || cp -Rln $kept/objects {{ next_data }}
          echo "The previous $old is in $kept."
        done
        install -d -m 0700 -o root -g root /var/lib/teahouse-node
        mv {{ next_data }}/* /var/lib/teahouse-node
        rmdir {{ next_data }}
        touch /var/lib/teahouse-restored # for has_data in library/teahouse_state.py
      register: replaced
      changed_when: true

    - name: Say what was kept
      ansible.builtin.debug:
        msg: "{{ kept }}"
      vars:
        kept: "{{ loaded.stdout_lines | default([]) + carried.stdout_lines | default([]) + replaced.stdout_lines | default([]) }}"
      when: kept | length > 0

    - name: Clean up this computer
      ansible.builtin.file:
        path: "{{ item }}"
        state: absent
      loop: ["{{ restore.unfinished }}", "{{ restore.archive }}", "{{ restore.fetched }}", "{{ restore.replacing }}"]
      delegate_to: localhost
      vars:
        ansible_become: false
      when: is_first

- name: Install and start
  ansible.builtin.import_playbook: site.yml
  vars:
    restoring: true

- name: Check the restored matches
  hosts: teahouse
  gather_facts: false
  become: true
  any_errors_fatal: true
  tasks:
    - name: Ask the first machine
      when: inventory_hostname == planned.first and not ansible_check_mode
      block:
        - name: Note that no match may be paused, so that site.yml fails too until none is
          ansible.builtin.copy:
            content: "{}"
            dest: "{{ paused_before }}"
            mode: "0644"
          diff: false

        - name: Wait until every open match is restored or has failed
          ansible.builtin.shell:
            cmd: |
              until members=$(timeout -v 20 {{ plan.admin | map('quote') | join(' ') }} members 2>&1) && ! grep -q ^restoring <<<"$members"; do
                if [ $SECONDS -ge {{ patience }} ] || grep -qE '^restoring.* ([0-9]+) left, of which \1 failed$' <<<"$members"; then
                  echo "$members"
                  exit 1
                fi
                sleep 1
              done
            executable: /bin/bash
          register: restored
          changed_when: false
          failed_when: false

        - name: Fail unless all are restored
          ansible.builtin.fail:
            msg: "{{ restored.stdout_lines + advice }}"
          vars:
            advice:
              - The service runs, and keeps trying these matches; admin members shows the progress.
              - Do not restore again. If a game is the cause, run site.yml with the one that the old cluster ran.
          when: restored.rc != 0

        - name: Check that no match is paused
          ansible.builtin.include_tasks: tasks/matches-after.yml

        - name: Say what is left to do
          ansible.builtin.debug:
            msg: The service is restored. For what you may have to repeat, see deploy/docs/en/operating/backup.md.
