# An operator has switched the wrong interface off.
# machine: 2
# finding: QR-LINK-001
# recorded: quorate

harm() {
    ip link set eth1 down
}
