# Expected votes were raised for nodes that never came.
# machine: 3
# finding: QR-QUORUM-003
# runs: soak check

harm() {
    corosync-quorumtool -e 5
}
