# Copies secrets to this computer. "wanted" lists the host, the path and the destination of each.
- name: Copy secrets from the machines
  block:
    - name: Read the secrets
      ansible.builtin.slurp:
        src: "{{ item.path }}"
      loop: "{{ wanted }}"
      delegate_to: "{{ item.host }}"
      vars:
        ansible_become: true # the play's variable would override the keyword
      register: fetched
      no_log: true

    - name: Write them to this computer
      teahouse_files:  # noqa: args[module]
        files: "{{ fetched.results | teahouse_copies }}"
  rescue:
    - name: Show the cause
      ansible.builtin.import_tasks: explain.yml
