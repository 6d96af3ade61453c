---
- name: Check the variables
  ansible.builtin.import_tasks: variables.yml

- name: Examine the hosts
  ansible.builtin.import_tasks: examine.yml

- name: Refuse what is not safe
  ansible.builtin.import_tasks: refuse.yml

- name: Install the package
  ansible.builtin.import_tasks: install.yml

- name: Create or join the cluster
  ansible.builtin.import_tasks: cluster.yml

- name: Set up the QDevice
  ansible.builtin.include_tasks: qdevice.yml
  when: quorate_qnetd_hosts | length > 0

- name: Set up the alerts
  ansible.builtin.include_tasks: alerts.yml
  when:
    - quorate_alerts | length > 0
    - inventory_hostname == ansible_play_batch | select('in', quorate_nodes) | first | default('')
