---
- name: Examine the hosts after the joins
  ansible.builtin.include_tasks: examine.yml
  when: not ansible_check_mode and not _quorate_has_qdevice | bool

- name: Add the QDevice
  when:
    - inventory_hostname == ansible_play_batch[0]
    - not _quorate_has_qdevice | bool
  vars:
    # No node could join after the setup, and a setup while a node is off interrupts quorum.
    _quorate_awaited: >-
      {{ (_quorate_unseen
          + _quorate_standalone | map(attribute='host') | list
          + _quorate_qnetd | rejectattr('qnetd') | map(attribute='host') | list) | unique | list }}
    _quorate_offline: "{{ _quorate_listed | reject('in', _quorate_with_quorum[0].online if _quorate_with_quorum else []) | list }}"
    _quorate_address: "{{ hostvars[quorate_qnetd_hosts[0]].quorate_qnetd_address | default(quorate_qnetd_address) }}"
  block:
    - name: Predict the QDevice
      ansible.builtin.debug:
        msg: The QDevice would be set up, once all nodes have joined.
      when: ansible_check_mode
      changed_when: true

    - name: Leave the QDevice to a later batch or run
      ansible.builtin.debug:
        msg: The QDevice is not set up until the role has finished on {{ _quorate_awaited | join(' and ') }}.
      when: not ansible_check_mode and _quorate_awaited | length > 0

    - name: Refuse to add the QDevice while a node is offline
      ansible.builtin.fail:
        msg: >-
          The QDevice is not set up, because that can interrupt quorum while a node is offline, and these are offline or have no quorum:
          {{ _quorate_offline | join(', ') }}. Run 'quorate doctor' on {{ _quorate_members[0].host }}.
      when: not ansible_check_mode and _quorate_awaited | length == 0 and _quorate_offline | length > 0

    - name: Connect the cluster to qnetd
      ansible.builtin.include_tasks: with_token.yml
      when: not ansible_check_mode and _quorate_awaited | length == 0
      vars:
        _quorate_issuer: "{{ quorate_qnetd_hosts[0] }}"
        _quorate_issue: quorate qnetd invite {{ '--address ' ~ _quorate_address | quote if _quorate_address else '' }} {{ quorate_cluster_name }}
        _quorate_redeemer: "{{ _quorate_with_quorum[0].host }}"
        _quorate_redeem: pvecm qdevice setup --invite -

# A setup that got no vote has still changed corosync.conf, and the next run must not take that for success.
- name: Check the QDevice that the cluster had before
  when: _quorate_has_qdevice | bool
  block:
    - name: Refuse to move the QDevice
      ansible.builtin.fail:
        msg: >-
          The cluster has a QDevice, but {{ inventory_hostname }} has not signed its certificate, so it is another or a reinstalled qnetd
          host. Run 'pvecm qdevice remove' on {{ _quorate_members[0].host }} while all nodes are online, and then the playbook.
      when:
        - inventory_hostname in quorate_qnetd_hosts
        - quorate_cluster_name | string not in _quorate_self.served

    - name: Wait until this node's QDevice is connected to qnetd
      ansible.builtin.command: pvecm qdevice status
      register: _quorate_device
      until: _quorate_device.stdout is search('State:\s+Connected')
      retries: 20
      delay: 3
      changed_when: false
      when: not ansible_check_mode and inventory_hostname in quorate_nodes
