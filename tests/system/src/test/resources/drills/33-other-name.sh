# One node's file has another cluster's name.
# machine: 3
# finding: QR-CONF-008
# recorded: quorate

harm() {
    sed -i 's/cluster_name: .*/cluster_name: other/' /etc/corosync/corosync.conf
}
