# Runs on one machine, once all nodes run the release. The note of matches-before.yml stays until this passes, so later runs fail too.
- name: Wait until the nodes have checked every match
  ansible.builtin.shell:
    cmd: |
      before=$(cat {{ paused_before }} 2>/dev/null) || before='{}'
      flags=$(teahouse-local admin games --help) || exit
      case $flags in
      *--since*) timeout -v {{ patience }} {{ plan.admin | map('quote') | join(' ') }} games --since - <<<"$before" ;;
      *) echo "NOT checked: this release cannot wait for its check. Watch admin games for paused matches." ;;
      esac
    executable: /bin/bash
  register: verdict
  changed_when: false
  failed_when: false

- name: Fail unless the matches are playable
  ansible.builtin.fail:
    msg: "{{ verdict.stderr_lines + advice }}"
  vars:
    advice:
      - All machines run this release. Run site.yml with the previous game or a corrected one.
      - To leave the matches as they are, run it once with -e teahouse_accept_paused=true.
  when: verdict.rc != 0 and not teahouse_accept_paused | default(false) | bool

- name: Show the state of the matches
  ansible.builtin.debug:
    msg: "{{ verdict.stdout_lines + verdict.stderr_lines }}"

- name: Delete the note of paused matches
  ansible.builtin.file:
    path: "{{ paused_before }}"
    state: absent
  diff: false
