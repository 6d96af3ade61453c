# The key was cleaned away.
# machine: 3
# finding: QR-CONF-003
# runs: soak

harm() {
    rm /etc/corosync/authkey
}
