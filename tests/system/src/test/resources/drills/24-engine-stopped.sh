# corosync was stopped for maintenance and not started again.
# machine: 2
# finding: QR-SVC-001
# recorded: quorate corosync
# live: corosync

harm() {
    systemctl stop corosync
}
