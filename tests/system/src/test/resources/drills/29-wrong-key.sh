# corosync-keygen was run on one node.
# machine: 2
# finding: QR-CONF-006
# recorded: quorate corosync

harm() {
    corosync-keygen
    systemctl restart corosync
}
