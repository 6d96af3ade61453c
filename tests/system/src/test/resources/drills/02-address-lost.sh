# The DHCP lease of an address has expired.
# machine: 3
# finding: QR-LINK-002
# recorded: quorate

harm() {
    ip address del 10.77.1.3/24 dev eth1
}
