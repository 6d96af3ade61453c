# One node's file has an old address of another.
# machine: 2
# finding: QR-CONF-009
# recorded: quorate

harm() {
    sed -i 's/10.77.1.1$/10.77.1.9/' /etc/corosync/corosync.conf
    systemctl restart corosync
}
