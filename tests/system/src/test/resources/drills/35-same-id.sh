# A nodelist entry was copied without changing its node id.
# machine: 3
# finding: QR-CONF-001
# recorded: quorate

harm() {
    sed -i 's/nodeid: 3/nodeid: 2/' /etc/corosync/corosync.conf
}
