# Puts a new version of the game beside the one that runs.
- name: Make the game's directory
  ansible.builtin.file:
    path: "{{ plan.rollout.game }}"
    state: directory
    mode: "0755"

- name: Unpack the game
  ansible.builtin.unarchive:
    src: "{{ prepared.home }}/build/game.tar"
    dest: "{{ plan.rollout.game }}"
  diff: false

# A worker loads the game, and exits at the end of its requests. Descriptors 3 and 4 must be pipes.
- name: Try the game before the node stops
  ansible.builtin.command:
    argv: [timeout, -v, "{{ patience }}", runuser, -u, teahouse, --, bash, -c, "{{ script }}"]
    chdir: "{{ plan.rollout.game }}"
  vars:
    script: TEAHOUSE_WORKER=1 exec {{ plan.rollout.worker }} 3< <(true) 4> >(cat >/dev/null)
  changed_when: false
  when: plan.rollout.worker | length > 0
