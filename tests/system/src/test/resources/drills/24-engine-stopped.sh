# The engine was stopped for maintenance, and forgotten.
# machine: 2
# finding: QR-SVC-001
# recorded: quorate corosync
# live: corosync

harm() {
    systemctl stop corosync
}
