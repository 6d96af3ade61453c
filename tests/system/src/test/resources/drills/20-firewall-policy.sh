# A firewall was switched on that allows only TCP and ping.
# machine: 3
# finding: QR-LINK-003
# recorded: quorate

harm() {
    nft 'add table inet site; add chain inet site input { type filter hook input priority 0; policy drop; }'
    nft add rule inet site input meta l4proto '{ tcp, icmp }' accept
}

tidy() {
    nft flush ruleset
}
