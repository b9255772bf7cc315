# Reports the cause of a failure, which no_log would hide. Every block with no_log uses it as its rescue.
- name: Show the cause of the failure
  ansible.builtin.fail:
    msg: "{{ [ansible_failed_task.name ~ ':'] + ansible_failed_result | teahouse_causes }}"
