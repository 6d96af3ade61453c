---
# In check mode on a host that is no member yet, there is nothing to compare with.
- name: Predict the alerts of a new cluster
  ansible.builtin.debug:
    msg: The targets of alerts would be set up.
  when: ansible_check_mode and _quorate_self.cluster == ''
  changed_when: true

- name: Make the cluster's targets match
  when: not ansible_check_mode or _quorate_self.cluster != ''
  block:
    - name: Add, update and remove targets
      ansible.builtin.command:
        argv:
          - /usr/bin/python3
          - -Ic
          - "{{ lookup('ansible.builtin.file', role_path ~ '/files/alerts.py') }}"
          - "{{ '--check' if ansible_check_mode else '--apply' }}"
        # The space keeps Ansible from turning the JSON back into a list.
        stdin: " {{ quorate_alerts | to_json }}"
      register: _quorate_targets
      check_mode: false
      no_log: true
      changed_when: _quorate_targets.stdout | default('') != ''
      failed_when: false

    - name: Report the changed targets
      ansible.builtin.debug:
        msg: "{{ _quorate_targets.stdout_lines }}"
      when: _quorate_targets is changed

    - name: Report why a target was not changed
      ansible.builtin.fail:
        msg: "{{ _quorate_targets.stderr | default('') or _quorate_targets.msg }}"
      when: _quorate_targets.rc | default(1) != 0
