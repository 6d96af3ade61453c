---
# This comes after the installation, because the operator needs pvecm.
- name: Refuse to replace a node
  ansible.builtin.fail:
    msg: >-
      The cluster on {{ _quorate_members[0].host }} already has a node '{{ _quorate_self.name }}', but {{ inventory_hostname }} is not in
      it, so it was reinstalled or replaced. Make sure that the old machine stays off. Then run 'pvecm invite' on
      {{ _quorate_members[0].host }}, and 'pvecm replace --invite -' on {{ inventory_hostname }}.
  when:
    - inventory_hostname in _quorate_standalone | map(attribute='host') | list
    - _quorate_self.name in _quorate_listed

- name: Predict the change of the cluster
  ansible.builtin.debug:
    msg: >-
      This host would {{ 'create' if not _quorate_members and inventory_hostname == quorate_nodes[0] else 'join' }} the cluster
      '{{ quorate_cluster_name }}'.
  when: ansible_check_mode and inventory_hostname in _quorate_joining
  changed_when: true

- name: Create the cluster
  ansible.builtin.command: pvecm create {{ quorate_cluster_name }} {{ _quorate_link_options }}
  when: >-
    _quorate_unseen | length == 0
    and ((_quorate_members | length == 0 and inventory_hostname == quorate_nodes[0]) or _quorate_is_half_created | bool)
  vars:
    # The same command finishes one that was interrupted between writing corosync.conf and starting corosync.
    _quorate_is_half_created: >-
      {{ _quorate_members | map(attribute='host') | list == [inventory_hostname]
         and _quorate_self.version == 1 and not _quorate_self.running }}
  changed_when: true

- name: Examine the new cluster
  ansible.builtin.include_tasks: examine.yml
  when: not ansible_check_mode and _quorate_with_quorum | length == 0

- name: Join the cluster
  when:
    - not ansible_check_mode
    - inventory_hostname in _quorate_joining
  block:
    - name: Refuse to join without quorum
      ansible.builtin.fail:
        msg: >-
          {{ inventory_hostname }} cannot join, because no node that the role can reach has quorum. Run 'quorate doctor' on
          {{ _quorate_members[0].host if _quorate_members else quorate_nodes[0] }}.
      when: _quorate_with_quorum | length == 0

    - name: Join through a member
      ansible.builtin.include_tasks: with_token.yml
      vars:
        _quorate_issuer: "{{ _quorate_with_quorum[0].host }}"
        _quorate_issue: pvecm invite
        _quorate_redeemer: "{{ inventory_hostname }}"
        _quorate_redeem: pvecm add --invite - {{ _quorate_link_options }}
