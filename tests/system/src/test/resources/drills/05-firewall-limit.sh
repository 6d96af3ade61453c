# A rule that was meant for a test drops a fifth of the packets.
# machine: 2
# finding: QR-LINK-003
# recorded: quorate

harm() {
    nft 'add table inet site; add chain inet site input { type filter hook input priority 0; policy accept; }'
    nft add rule inet site input iifname eth1 numgen random mod 100 '<' 20 drop
}

tidy() {
    nft flush ruleset
}
