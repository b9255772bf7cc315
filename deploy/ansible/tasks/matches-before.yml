# Runs on one machine, before any node stops.
- name: Try the release
  vars:
    trial: "{{ planned.matches.trial }}"
  when: trial | length > 0
  block:
    - name: Install the game
      ansible.builtin.include_tasks: game.yml
      when: plan.rollout.game | length > 0

    - name: Put the new node beside the one that runs
      ansible.builtin.copy:
        src: "{{ trial.upload }}"
        dest: "{{ trial.program }}"
        mode: "0755"
      diff: false
      when: trial.upload | length > 0

    # A server that cannot list its tables may need this run as its repair.
    - name: Run check-tables and check-matches
      ansible.builtin.shell:
        cmd: |
          commands=$({{ trial.program }} --help) || exit
          {% if trial.tables %}
          if [[ $commands = *check-tables* ]] && games=$(timeout 20 {{ inspection.state | teahouse_admin | map('quote') | join(' ') }} games --json) &&
            python3 -c 'import json, sys; sys.exit(bool(json.load(sys.stdin).get("unreachable_shards")))' <<<"$games"; then
            timeout -v {{ patience }} runuser -u teahouse -- {{ trial.tables | map('quote') | join(' ') }} <<<"$games" || exit
          fi
          {% endif %}
          {% if trial.command %}
          case $commands in
          *check-matches*) timeout -v {{ patience }} runuser -u teahouse -- {{ trial.command | map('quote') | join(' ') }} ;;
          *) echo "NOT checked: this release has no check-matches" ;;
          esac
          {% endif %}
        executable: /bin/bash
        chdir: "{{ trial.directory }}"
      register: tried
      changed_when: false
      failed_when: false

    - name: Delete the copy of the node, and a game that has failed
      ansible.builtin.file:
        path: "{{ item }}"
        state: absent
      loop: "{{ [trial.program if trial.upload else '', plan.rollout.game if tried.rc != 0 else ''] | select | list }}"
      diff: false

    # The report is not in the refusal, whose message ansible-core 2.19 and later print twice.
    - name: Show the result of check-matches
      ansible.builtin.debug:
        msg: "{{ tried.stdout_lines }}"
      when: tried.stdout_lines | length > 0

    - name: Refuse a release that fails the check
      ansible.builtin.fail:
        msg: "{{ (errors | reject('search', in_report) | list if tried.stdout else errors) + advice }}"
      vars:
        errors: "{{ tried.stderr_lines | default([tried.msg], true) }}"
        in_report: msg="game script failed"
        advice:
          - No node was stopped. Correct the cause above, and run site.yml again.
          - A release must continue the open matches. If a script changes the form of its moves, its move function must accept the old form too.
          - See deploy/docs/en/guides/upgrading-a-game.md for each kind of change.
          - If matches fail in a rollback or an intended break, or are paused already, add -e teahouse_check_matches=false.
          - That deploys the release, which pauses the matches that it cannot continue.
      when: tried.rc != 0

# This run may be what repairs a cluster that cannot answer, so it goes on. Every match that is paused afterwards then counts as new.
- name: Note the matches that are paused already
  ansible.builtin.shell:
    cmd: |
      is_whole() { python3 -c 'import json, sys; sys.exit(bool(json.load(sys.stdin).get("unreachable_shards")))'; }
      until games=$(timeout 20 {{ inspection.state | teahouse_admin | map('quote') | join(' ') }} games --json) && is_whole <<<"$games"; do
        [ $SECONDS -lt {{ planned.matches.wait }} ] || { games='{}'; break; }
        sleep 1
      done
      echo "$games" >{{ paused_before }}.new && mv {{ paused_before }}.new {{ paused_before }}
    executable: /bin/bash
    creates: "{{ paused_before }}"
