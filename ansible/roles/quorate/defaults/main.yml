---
# meta/argument_specs.yml describes these variables, and the three that have no default.
quorate_nodes: "{{ groups['quorate_nodes'] | default([]) }}"
quorate_links: []
quorate_qnetd_hosts: "{{ groups['quorate_qnetd'] | default([]) }}"
quorate_qnetd_address: ""
quorate_alerts: []
