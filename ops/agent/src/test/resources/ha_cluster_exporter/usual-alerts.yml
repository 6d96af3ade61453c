# What people watch with ha_cluster_exporter.
groups:
  - name: usual
    rules:
      - alert: CollectorFails
        expr: ha_cluster_scrape_success{collector="corosync"} == 0
      - alert: QuorumLost
        expr: ha_cluster_corosync_quorate == 0
        for: 1m
      - alert: VotesMissing
        expr: ha_cluster_corosync_quorum_votes{type="total_votes"} < ignoring (type) ha_cluster_corosync_quorum_votes{type="expected_votes"}
        for: 5m
      - alert: FewMembers
        expr: count by (instance) (ha_cluster_corosync_member_votes) < 3
      - alert: RingFaulty
        expr: ha_cluster_corosync_ring_errors > 0
