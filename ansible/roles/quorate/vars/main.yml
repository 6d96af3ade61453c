---
# These follow from the last examination. Each element of _quorate_seen is what files/examine.py has printed for one host.
_quorate_hosts: "{{ quorate_nodes + quorate_qnetd_hosts }}"
_quorate_answers: "{{ hostvars[ansible_play_batch[0]]._quorate_examination.results }}"
_quorate_unseen: "{{ _quorate_hosts | reject('in', _quorate_seen | map(attribute='host') | list) | list }}"
_quorate_self: "{{ _quorate_seen | selectattr('host', 'eq', inventory_hostname) | first }}"
_quorate_qnetd: "{{ _quorate_seen | selectattr('host', 'in', quorate_qnetd_hosts) | list }}"
_quorate_seen_nodes: "{{ _quorate_seen | selectattr('host', 'in', quorate_nodes) | list }}"

# The member with the newest corosync.conf comes first, because a node that was off has an old node list.
_quorate_members: "{{ _quorate_seen_nodes | selectattr('cluster') | sort(attribute='version', reverse=true) | list }}"
_quorate_with_quorum: "{{ _quorate_members | selectattr('quorate') | list }}"
_quorate_listed: "{{ _quorate_members[0].nodes if _quorate_members else [] }}"
_quorate_has_qdevice: "{{ _quorate_members | length > 0 and _quorate_members[0].qdevice }}"

_quorate_standalone: "{{ _quorate_seen_nodes | rejectattr('cluster') | list }}"
_quorate_new: "{{ _quorate_standalone | rejectattr('name', 'in', _quorate_listed) | list }}"
_quorate_joining: "{{ _quorate_new | map(attribute='host') | select('in', ansible_play_batch) | list }}"

_quorate_link_options: "{% for address in quorate_links %} --link{{ loop.index0 }} {{ address | quote }}{% endfor %}"
