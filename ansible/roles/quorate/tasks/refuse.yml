---
# Nothing has been changed yet. A failure of a run_once task ends the play for all hosts.
- name: Refuse hosts that the package or a join would damage
  run_once: true
  block:
    - name: Refuse Proxmox VE
      ansible.builtin.fail:
        msg: >-
          {{ _quorate_found[0].host }} runs Proxmox VE, which the package quorate would break. Take it out of the inventory, and install
          quorate-proxmox there by hand.
      when: _quorate_found | length > 0
      vars:
        _quorate_found: "{{ _quorate_seen | selectattr('proxmox') | list }}"

    - name: Refuse to replace Debian's corosync
      ansible.builtin.fail:
        msg: >-
          {{ _quorate_found[0].host }} has Debian's {{ _quorate_found[0].replaced | join(' and ') }}, which the installation would stop
          and replace. Migrate that host by hand, or purge what it does not use.
      when: _quorate_found | length > 0
      vars:
        _quorate_found: "{{ _quorate_seen | selectattr('replaced') | list }}"

    - name: Refuse a node of another cluster
      ansible.builtin.fail:
        msg: >-
          {{ _quorate_found[0].host }} belongs to the cluster '{{ _quorate_found[0].cluster }}', not to '{{ quorate_cluster_name }}'.
          Correct the inventory, or run 'pvecm leave' there.
      when: _quorate_found | length > 0
      vars:
        _quorate_found: "{{ _quorate_members | rejectattr('cluster', 'eq', quorate_cluster_name | string) | list }}"

    - name: Refuse two clusters of the same name
      ansible.builtin.fail:
        msg: >-
          {{ _quorate_members[0].host }} and {{ _quorate_found[0].host }} have different authkeys, so they belong to two clusters named
          '{{ quorate_cluster_name }}'. Run 'pvecm leave' on the nodes of the wrong one. If 'pvecm rotate authkey' is running, wait for it.
      when: _quorate_members | length > 0 and _quorate_found | length > 0
      vars:
        _quorate_found: "{{ _quorate_members | rejectattr('key', 'eq', _quorate_members[0].key) | list }}"

    - name: Refuse a node that the cluster has removed
      ansible.builtin.fail:
        msg: >-
          {{ _quorate_found[0].host }} has a corosync.conf, but the newest one, on {{ _quorate_members[0].host }}, has no node
          '{{ _quorate_found[0].name }}'. Take it out of the inventory, or run 'pvecm leave' there so that it can join again.
      when: _quorate_found | length > 0
      vars:
        _quorate_found: "{{ _quorate_members | rejectattr('name', 'in', _quorate_listed) | list }}"

    - name: Refuse to install the package on a member
      ansible.builtin.fail:
        msg: >-
          {{ _quorate_found[0].host }} has a corosync.conf, but the package quorate is {{ _quorate_found[0].package or 'not installed' }}
          there. Installing it restarts the daemons, so run 'apt install quorate' there yourself.
      when: _quorate_found | length > 0
      vars:
        _quorate_found: "{{ _quorate_seen | selectattr('cluster') | rejectattr('package', 'eq', 'installed') | list }}"

    - name: Refuse a node whose /etc/pve cannot be read
      ansible.builtin.fail:
        msg: >-
          {{ _quorate_found[0].host }} has a database of /etc/pve that is not mounted, so the role cannot tell whether it belongs to a
          cluster. Run 'systemctl enable --now pve-cluster' there.
      when: _quorate_found | length > 0
      vars:
        _quorate_found: "{{ _quorate_standalone | selectattr('closed_database') | list }}"

    - name: Refuse two nodes with one host name
      ansible.builtin.fail:
        msg: >-
          {{ _quorate_found[0] | map(attribute='host') | join(' and ') }} have the same host name, '{{ _quorate_found[0][0].name }}'.
          Rename the new machine, or list it only once.
      when: _quorate_found | length > 0
      vars:
        _quorate_found: "{{ _quorate_seen_nodes | groupby('name') | map('last') | selectattr('1', 'defined') | list }}"

    - name: Refuse a new node whose name does not resolve
      ansible.builtin.fail:
        msg: >-
          On {{ _quorate_found[0].host }}, the name '{{ _quorate_found[0].name }}' must resolve to an address that the other nodes can
          reach, and not to 127.0.1.1. Correct /etc/hosts there.
      when: _quorate_found | length > 0
      vars:
        _quorate_found: "{{ _quorate_standalone | selectattr('host', 'in', ansible_play_hosts_all) | rejectattr('resolves') | list }}"

- name: Refuse what could create a second cluster
  run_once: true
  when:
    - _quorate_members | length == 0
    - _quorate_joining | length > 0
  block:
    - name: Refuse to create a cluster without having seen every host
      ansible.builtin.fail:
        msg: >-
          No cluster is created, because {{ _quorate_unseen | join(' and ') }} could not be examined, and may already have the cluster
          '{{ quorate_cluster_name }}'. Run the playbook again when Ansible can run Python as root on every host.
      when: _quorate_unseen | length > 0

    - name: Refuse to create a cluster that the qnetd host knows
      ansible.builtin.fail:
        msg: >-
          No cluster is created, because {{ _quorate_qnetd[0].host }} already knows one named '{{ quorate_cluster_name }}'. Add its nodes
          to the group quorate_nodes. If they are all gone for good, delete /etc/corosync/qnetd/nssdb/cluster-{{ quorate_cluster_name }}.crt
          and any /etc/corosync/corosync.conf there.
      when:
        - _quorate_qnetd | length > 0
        - quorate_cluster_name | string in _quorate_qnetd[0].served + [_quorate_qnetd[0].cluster]

    # An interrupted 'pvecm create' leaves an authkey, but only on the first node, and without a running corosync.
    - name: Refuse to create a cluster beside the remains of one
      ansible.builtin.fail:
        msg: >-
          No cluster is created, because {{ _quorate_found[0].host }} has an authkey or runs corosync, although it has no corosync.conf.
          Restore that file, or run 'pvecm leave' there.
      when: _quorate_found | length > 0
      vars:
        _quorate_found: >-
          {{ _quorate_standalone | selectattr('running') | list
             + _quorate_standalone | selectattr('key') | rejectattr('host', 'eq', quorate_nodes[0]) | list }}

    # With a single candidate, even two runs at the same time cannot create two clusters.
    - name: Refuse to create a cluster without its first node
      ansible.builtin.fail:
        msg: >-
          There is no cluster yet, and only the first node, {{ quorate_nodes[0] }}, creates it. Include that host in --limit, and in the
          first batch of serial.
      when: quorate_nodes[0] not in ansible_play_batch

- name: Refuse what does not go with a QDevice
  run_once: true
  block:
    - name: Refuse to join a cluster that has a QDevice
      ansible.builtin.fail:
        msg: >-
          {{ _quorate_joining | join(' and ') }} cannot join while the cluster has a QDevice. Run 'pvecm qdevice remove' on
          {{ _quorate_members[0].host }} while all nodes are online, and then the playbook. If the number of nodes becomes odd, empty the
          group quorate_qnetd first; otherwise the role sets the QDevice up again.
      when:
        - _quorate_has_qdevice | bool
        - _quorate_joining | length > 0

    - name: Refuse a QDevice for an odd number of nodes
      ansible.builtin.fail:
        msg: >-
          The cluster will have an odd number of nodes, with which a QDevice makes it depend on {{ quorate_qnetd_hosts[0] }}. Empty the
          group quorate_qnetd, or add a node.
      when:
        - quorate_qnetd_hosts | length > 0
        - not _quorate_has_qdevice | bool
        - _quorate_unseen | length == 0
        - (_quorate_listed + _quorate_new) | length is odd
