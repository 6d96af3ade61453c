# A machine has lost all its networks.
# machine: 3
# finding: QR-NODE-008
# recorded: quorate

harm() {
    ip link set eth0 down
    ip link set eth1 down
}

by_hand() {
    ip link set eth0 up
    ip link set eth1 up
}
