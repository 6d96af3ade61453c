# A brace is missing, which shows only at the next start.
# machine: 2
# finding: QR-CONF-003
# recorded: quorate
# live: quorate

harm() {
    sed -i '0,/^}/{/^}/d}' /etc/corosync/corosync.conf
}
