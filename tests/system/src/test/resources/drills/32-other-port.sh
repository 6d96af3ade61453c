# One node has another port for the second link.
# machine: 2
# finding: QR-CONF-007
# recorded: quorate

harm() {
    sed -i 's/linknumber: 1/&\n    mcastport: 5500/' /etc/corosync/corosync.conf
    systemctl restart corosync
}
