---
- name: Set up a Quorate cluster
  hosts: quorate_nodes:quorate_qnetd
  become: true
  gather_facts: false
  roles:
    - quorate
