# One node has kept the MTU of a tunnel.
# machine: 2
# finding: QR-LINK-004
# recorded: quorate

harm() {
    ip link set eth1 mtu 1300
}
