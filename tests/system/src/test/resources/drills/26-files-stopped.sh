# pmxcfs was stopped.
# machine: 3
# finding: QR-SVC-002
# recorded: quorate

harm() {
    systemctl stop pve-cluster
}
