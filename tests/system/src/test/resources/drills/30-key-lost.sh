# The authkey was deleted during a cleanup.
# machine: 3
# finding: QR-CONF-003
# recorded: quorate

harm() {
    rm /etc/corosync/authkey
}
