# One node got jumbo frames, and the others did not.
# machine: 3
# finding: QR-LINK-004
# recorded: quorate

harm() {
    ip link set eth1 mtu 9000
}
