# corosync-keygen was run on one node.
# machine: 2
# finding: QR-CONF-006
# runs: soak check real

harm() {
    corosync-keygen
    systemctl restart corosync
}
