# A new rule drops the second link's port.
# machine: 2
# finding: QR-LINK-003
# recorded: quorate corosync
# live: quorate

harm() {
    nft 'add table inet site; add chain inet site input { type filter hook input priority 0; policy accept; }'
    nft add rule inet site input udp dport 5406 drop
}

tidy() {
    nft flush ruleset
}
