# Expected votes were raised for nodes that never came.
# machine: 3
# finding: QR-QUORUM-003
# recorded: quorate

harm() {
    corosync-quorumtool -e 5
}
