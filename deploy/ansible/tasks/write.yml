- name: Write the files
  teahouse_files:  # noqa: args[module]
    files: "{{ files.texts | teahouse_contents }}"
  when: files.texts | length > 0

- name: Copy the programs
  ansible.builtin.copy:
    src: "{{ item.source }}"
    dest: "{{ item.path }}"
    owner: root
    group: root
    mode: "0755"
  loop: "{{ files.programs }}"
  loop_control:
    label: "{{ item.path }}"
  diff: false
