---
# Runs _quorate_issue on one host, and gives the join token to _quorate_redeem on another. no_log would also hide why a command has failed,
# so separate tasks report that.
- name: Create a join token
  ansible.builtin.command: "{{ _quorate_issue }}"
  delegate_to: "{{ _quorate_issuer }}"
  throttle: 1
  register: _quorate_token
  no_log: true
  changed_when: true
  failed_when: false

- name: Report why there is no join token
  ansible.builtin.fail:
    msg: "'{{ _quorate_issue }}' has failed on {{ _quorate_issuer }}: {{ _quorate_token.stderr | default('') or _quorate_token.msg }}"
  when: _quorate_token.rc | default(1) != 0

- name: Use the join token, on one host at a time
  ansible.builtin.command:
    cmd: "{{ _quorate_redeem }}"
    stdin: "{{ _quorate_token.stdout }}"
  delegate_to: "{{ _quorate_redeemer }}"
  throttle: 1
  register: _quorate_use
  no_log: true
  changed_when: true
  failed_when: false

- name: Report why the command has failed
  ansible.builtin.fail:
    msg: >-
      '{{ _quorate_redeem }}' has failed on {{ _quorate_redeemer }}. Fix the cause, and run the playbook again.
      {{ _quorate_use.stdout | default('') }} {{ _quorate_use.stderr | default('') or _quorate_use.msg }}
  when: _quorate_use.rc | default(1) != 0
