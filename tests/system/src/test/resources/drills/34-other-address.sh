# One node's corosync.conf has an outdated address for another node.
# machine: 2
# finding: QR-CONF-009
# recorded: quorate

harm() {
    sed -i 's/10.77.1.1$/10.77.1.9/' /etc/corosync/corosync.conf
    systemctl restart corosync
}
