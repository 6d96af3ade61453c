# A rule drops the packets to one node, so the link works in one direction only.
# machine: 3
# finding: QR-LINK-003
# recorded: quorate

harm() {
    nft 'add table inet site; add chain inet site output { type filter hook output priority 0; policy accept; }'
    nft add rule inet site output ip daddr 10.77.1.1 drop
}

tidy() {
    nft flush ruleset
}
