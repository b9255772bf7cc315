# The rescue of every block that has no_log, which hides the cause of a failure too.
- name: Show the cause of the failure
  ansible.builtin.fail:
    msg: "{{ [ansible_failed_task.name ~ ':'] + ansible_failed_result | teahouse_causes }}"
