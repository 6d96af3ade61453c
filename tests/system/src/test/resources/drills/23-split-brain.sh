# The expected votes were set to 1 on a node that was only partitioned.
# machine: 3
# finding: QR-QUORUM-001
# recorded: quorate

harm() {
    nft 'add table inet site; add chain inet site input { type filter hook input priority 0; policy accept; }'
    nft add rule inet site input meta l4proto udp drop
    until corosync-quorumtool -s | grep -qE '^Nodes: +1$'; do sleep 0.5; done
    corosync-quorumtool -e 1
}

tidy() {
    nft flush ruleset
    systemctl start corosync
}
