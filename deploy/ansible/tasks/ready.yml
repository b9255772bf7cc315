- name: Wait until /readyz succeeds for the {{ role }}
  ansible.builtin.shell:
    cmd: |
      restarts() { systemctl show -P NRestarts teahouse-{{ role }}; }
      limit=$(($(restarts) + 3))
      until reason=$(teahouse-local ready {{ rollout.status[role] | quote }} 2>&1); do
        [ "$(restarts)" -lt $limit ] || { echo "the {{ role }} keeps exiting"; exit 1; }
        [ $SECONDS -lt {{ patience }} ] || { echo "$reason"; exit 1; }
        sleep 1
      done
    executable: /bin/bash
  changed_when: false
