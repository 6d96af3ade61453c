# The engine was stopped for maintenance, and forgotten.
# machine: 2
# finding: QR-SVC-001
# runs: soak check real

harm() {
    systemctl stop corosync
}
