---
- name: Note which cluster this play is about
  ansible.builtin.set_fact:
    _quorate_play_cluster: "{{ [quorate_cluster_name, quorate_nodes, quorate_qnetd_hosts] }}"
  run_once: true

- name: Refuse invalid variables
  ansible.builtin.fail:
    msg: "{{ _quorate_broken_rules | join(' ') }}"
  when: _quorate_broken_rules | length > 0
  vars:
    _quorate_broken_rules: "{{ _quorate_rules | rejectattr('holds') | map(attribute='rule') | list }}"
    _quorate_rules:
      - holds: "{{ _quorate_play_cluster == [quorate_cluster_name, quorate_nodes, quorate_qnetd_hosts] }}"
        rule: All hosts of a play need the same quorate_cluster_name, quorate_nodes and quorate_qnetd_hosts; give each cluster its own play.
      - holds: "{{ quorate_cluster_name | string is match('[A-Za-z0-9]([A-Za-z0-9-]{0,13}[A-Za-z0-9])?$') }}"
        rule: quorate_cluster_name must have 1 to 15 letters, digits and inner hyphens.
      - holds: "{{ [quorate_nodes, quorate_qnetd_hosts, quorate_links] | select('string') | list | length == 0 }}"
        rule: quorate_nodes, quorate_qnetd_hosts and quorate_links must be lists.
      - holds: "{{ quorate_nodes | length > 0 and inventory_hostname in quorate_nodes | list + quorate_qnetd_hosts | list }}"
        rule: Put every node into the group quorate_nodes, and run the role only on them and on the group quorate_qnetd.
      - holds: "{{ quorate_qnetd_hosts | length <= 1 and quorate_qnetd_hosts | intersect(quorate_nodes) | length == 0 }}"
        rule: The group quorate_qnetd may have one host, which must not be a node.
      - holds: "{{ quorate_repository_url is match('[a-z][a-z+]*:[^ \t\n#]+$') }}"
        rule: quorate_repository_url must be a URL without spaces or options.
      - holds: "{{ lookup('ansible.builtin.file', quorate_repository_key) is match('-----BEGIN PGP PUBLIC KEY BLOCK-----') }}"
        rule: quorate_repository_key must name a file with an ASCII-armored public key, such as quorate.asc.
      - holds: "{{ quorate_alerts | map(attribute='name') | unique | list | length == quorate_alerts | length }}"
        rule: Each target in quorate_alerts needs a name of its own.
