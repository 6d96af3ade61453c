# A blackhole route drops the packets to one node.
# machine: 2
# finding: QR-LINK-011
# recorded: quorate

harm() {
    ip route add blackhole 10.77.1.1/32
}

by_hand() {
    ip route del blackhole 10.77.1.1/32
}
