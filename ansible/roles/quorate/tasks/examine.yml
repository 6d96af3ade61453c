---
# This includes the hosts that --limit or serial leave out, because any of them may have the cluster.
- name: Examine every host of the cluster
  ansible.builtin.command:
    argv: [/usr/bin/python3, -I, "-", "{{ item }}"]
    stdin: "{{ lookup('ansible.builtin.file', role_path ~ '/files/examine.py') }}"
  delegate_to: "{{ item }}"
  loop: "{{ _quorate_hosts }}"
  # With run_once, one unreachable host would end the play for all, in spite of ignore_unreachable.
  when: inventory_hostname == ansible_play_batch[0]
  register: _quorate_examination
  check_mode: false
  changed_when: false
  failed_when: false
  ignore_unreachable: true

- name: Note the state of the hosts
  ansible.builtin.set_fact:
    _quorate_seen: >-
      {{ _quorate_answers | selectattr('stdout', 'defined') | map(attribute='stdout') | select | map('from_json') | list }}
  run_once: true

- name: Stop on a host that could not be examined
  ansible.builtin.fail:
    msg: "{{ inventory_hostname }} could not be examined: {{ _quorate_result.stderr | default('') or _quorate_result.msg | default('') }}"
  when: inventory_hostname in _quorate_unseen
  vars:
    _quorate_result: "{{ _quorate_answers | selectattr('item', 'eq', inventory_hostname) | first }}"
