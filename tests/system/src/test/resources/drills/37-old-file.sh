# An old corosync.conf was restored by hand from a backup.
# machine: 3
# finding: QR-CONF-010
# recorded: quorate

harm() {
    sed -i 's/config_version: .*/config_version: 1/' /etc/corosync/corosync.conf
}
