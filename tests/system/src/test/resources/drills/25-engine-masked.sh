# An upgrade has left the service masked.
# machine: 3
# finding: QR-SVC-001
# recorded: quorate

harm() {
    systemctl mask --now corosync
}
