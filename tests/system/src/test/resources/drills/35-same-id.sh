# An entry was copied with its id.
# machine: 3
# finding: QR-CONF-001
# recorded: quorate

harm() {
    sed -i 's/nodeid: 3/nodeid: 2/' /etc/corosync/corosync.conf
}
