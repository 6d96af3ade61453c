# corosync was suspended by a signal.
# machine: 2
# finding: QR-NODE-002
# recorded: quorate

harm() {
    kill -STOP "$(pidof corosync)"
}
