# Alert rules for Prometheus; see /usr/share/doc/quorate/reference/metrics.md. To find the cause and a fix, run 'quorate doctor' on the node.
groups:
  - name: quorate
    rules:
      - alert: QuorateNodeUnreachable
        expr: |
          up == 0 and on (job, instance) (
            last_over_time(quorate_node_info[1d]) unless on (cluster, node) label_replace(
              (quorate_peer_off == 1) * on (job, instance) group_left (cluster) quorate_node_info, "node", "$1", "peer", "(.*)"))
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} does not answer scrapes"

      - alert: QuorateScrapeWithoutToken
        expr: quorate_exporter_details_hidden == 1
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} is scraped without a valid API token, so the rules about its disks and configuration cannot fire"

      - alert: QuorateEngineDown
        expr: quorate_engine_up == 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "corosync does not answer on {{ $labels.instance }}"

      - alert: QuorateNoQuorum
        expr: quorate_has_quorum == 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} has no quorum"

      - alert: QuorateNoVoteToSpare
        expr: |
          quorate_votes{type="present"} == ignoring (type) quorate_votes{type="needed"}
          and ignoring (type) quorate_votes{type="present"} < ignoring (type) quorate_votes{type="expected"}
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} loses quorum if one more vote is lost"

      - alert: QuoratePeerMissing
        expr: quorate_peer_member == 0 unless quorate_peer_off == 1
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.peer }} is missing from the membership of {{ $labels.instance }}"

      - alert: QuorateMembershipUnstable
        expr: increase(quorate_rings_formed_total[15m]) > 6
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "The membership of {{ $labels.instance }} keeps changing"

      - alert: QuorateDeviceNotVoting
        expr: quorate_device_voting == 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "The QDevice does not vote for {{ $labels.instance }}"

      - alert: QuorateDeviceCertificateEnds
        expr: quorate_device_certificate_expiry_timestamp_seconds - time() < 30 * 86400
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "The QDevice certificate of {{ $labels.instance }} expires within 30 days"

      - alert: QuorateLinkDown
        expr: quorate_link_up == 0 and on (job, instance, peer_id) quorate_peer_member == 1
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: "Link {{ $labels.link }} from {{ $labels.instance }} to {{ $labels.peer }} is down"

      - alert: QuorateLinkFlapping
        expr: increase(quorate_link_downs_total[30m]) > 3
        labels: {severity: warning}
        annotations:
          summary: "Link {{ $labels.link }} from {{ $labels.instance }} to {{ $labels.peer }} is flapping"

      - alert: QuorateLinkLossy
        expr: |
          1 - rate(quorate_link_pongs_received_total[10m]) / rate(quorate_link_pings_sent_total[10m]) > 0.02
          and min_over_time(quorate_link_up[10m]) == 1
          and changes(quorate_link_downs_total[10m]) == 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "Link {{ $labels.link }} from {{ $labels.instance }} to {{ $labels.peer }} loses {{ $value | humanizePercentage }} of its pings"

      - alert: QuorateLinkSlow
        expr: quorate_link_latency_seconds > 0.005
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "Link {{ $labels.link }} from {{ $labels.instance }} to {{ $labels.peer }} has a round-trip time of {{ $value | humanizeDuration }}"

      - alert: QuorateTokenLate
        expr: increase(quorate_token_warnings_total[15m]) > 2
        labels: {severity: warning}
        annotations:
          summary: "The token arrives late at {{ $labels.instance }}"

      - alert: QuorateRetransmitting
        expr: |
          rate(quorate_retransmissions_total[5m])
            > 0.01 * (rate(quorate_messages_sent_total[5m]) + rate(quorate_messages_received_total[5m]))
          and rate(quorate_retransmissions_total[5m]) > 0.1
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} is retransmitting packets"

      - alert: QuoratePacketsRejected
        expr: rate(quorate_packets_rejected_total{reason!="refused"}[5m]) > 0
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} is rejecting packets: {{ $labels.reason }}"

      - alert: QuorateEngineStalled
        expr: increase(quorate_engine_stalls_total[15m]) > 0
        labels: {severity: warning}
        annotations:
          summary: "corosync on {{ $labels.instance }} stalled because it was not scheduled"

      - alert: QuorateSwapped
        expr: quorate_process_swapped_bytes{process="corosync"} > 16 * 1024 * 1024
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "corosync on {{ $labels.instance }} is partly swapped out"

      - alert: QuorateConfigRefused
        expr: quorate_config_valid == 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "corosync would not start with the corosync.conf of {{ $labels.instance }}"

      - alert: QuorateConfigDiffers
        expr: max without (place) (quorate_config_version) != min without (place) (quorate_config_version)
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "config_version on {{ $labels.instance }} differs between the running corosync, the file on disk and /etc/pve"

      - alert: QuorateFilesystemNotWritable
        expr: quorate_filesystem_state{state!="writable"} == 1 and on (job, instance) quorate_has_quorum == 1
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: "The cluster file system on {{ $labels.instance }} is {{ $labels.state }}"

      - alert: QuorateGroupIncomplete
        expr: quorate_group_members < ignoring (group) group_left quorate_members
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} sees a cluster member that is missing from the process group {{ $labels.group }}"

      - alert: QuorateDiskFull
        expr: quorate_disk_free_bytes < 256 * 1024 * 1024
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: "The disk that holds {{ $labels.directory }} on {{ $labels.instance }} is nearly full"

      - alert: QuorateDiskReadOnly
        expr: quorate_disk_read_only == 1
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "The disk that holds {{ $labels.directory }} on {{ $labels.instance }} is read-only"

      - alert: QuorateHaServiceNotAsRequested
        expr: |
          quorate_ha_service_as_requested == 0
          unless on (job, instance, service) quorate_ha_service_info{state="error"}
          unless on (job, instance) quorate_ha_disarmed == 1
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "The HA service {{ $labels.service }} has not reached its requested state"

      - alert: QuorateHaServiceError
        expr: quorate_ha_services{state="error"} > 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "HA has given up on {{ $value }} of its services"

      - alert: QuorateHaWaitingForProof
        expr: quorate_ha_waiting_for_proof == 1
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "HA does not recover the services of {{ $labels.owner }} until an operator confirms that it is off"

      - alert: QuorateHaNoMaster
        expr: |
          quorate_ha_master_alive == 0
          and on (job, instance) sum by (job, instance) (quorate_ha_services{state!="ignored"}) > 0
        for: 3m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} sees HA services, but no master"

      - alert: QuorateHaLrmDown
        expr: quorate_ha_lrm_alive == 0
        for: 3m
        labels: {severity: warning}
        annotations:
          summary: "The HA manager on {{ $labels.instance }} does not report"

      - alert: QuorateHaNoWatchdogTakeover
        expr: quorate_ha_watchdog_takeover == 0
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "If a node fails, HA does not recover its services without an operator"

      - alert: QuorateHaDisarmed
        expr: quorate_ha_disarmed == 1
        for: 20m
        labels: {severity: warning}
        annotations:
          summary: "HA is disarmed, so no service is recovered"

      - alert: QuorateHaWatchdogReset
        expr: time() - quorate_ha_last_reset_timestamp_seconds < 3600
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} was reset by its watchdog"
