# The file system was stopped.
# machine: 3
# finding: QR-SVC-002
# runs: soak check

harm() {
    systemctl stop pve-cluster
}
