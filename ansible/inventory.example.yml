---
all:
  vars:
    quorate_cluster_name: lab
    quorate_repository_url: https://packages.example.org/quorate
    quorate_repository_key: "{{ inventory_dir }}/quorate.asc"
    quorate_alerts:
      - name: ops
        mail: ops@example.org
  children:
    quorate_nodes:
      hosts:
        node1.example.org:
          quorate_links: [192.0.2.1, 198.51.100.1]
        node2.example.org:
          quorate_links: [192.0.2.2, 198.51.100.2]
    # Leave this group empty if the number of nodes is odd.
    quorate_qnetd:
      hosts:
        qnetd.example.org:
