# A node was removed by hand, and its directory was forgotten.
# machine: 2
# finding: QR-JOIN-003
# recorded: quorate
# live: quorate

harm() {
    mkdir -p /etc/pve/nodes/old/qemu-server
}
