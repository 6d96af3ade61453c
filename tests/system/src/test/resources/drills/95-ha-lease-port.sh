# A firewall that was written for corosync drops the guards' heartbeats.
# machine: 2
# cluster: ha
# finding: QR-HA-016
# says: firewall on pvhp2 .* 5413
# recorded: quorate

harm() {
    nft 'add table inet site; add chain inet site input { type filter hook input priority 0; policy accept; }'
    nft add rule inet site input udp dport 5413 drop
}

by_hand() {
    nft flush ruleset
}
