# A node was removed by hand, and its directory was forgotten.
# machine: 2
# finding: QR-JOIN-003
# runs: soak check

harm() {
    mkdir -p /etc/pve/nodes/old/qemu-server
}
