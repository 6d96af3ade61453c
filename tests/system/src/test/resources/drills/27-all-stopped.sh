# Both services are down, and have to come up in order.
# machine: 2
# finding: QR-SVC-001
# recorded: quorate

harm() {
    systemctl stop pve-cluster corosync
}
