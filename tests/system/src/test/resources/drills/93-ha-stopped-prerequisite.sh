# An operator stops the address, and forgets that nginx starts after it.
# machine: 2
# cluster: ha
# finding: QR-HA-028
# says: waits for ip:10.77.0.100, which is set to stopped
# recorded: quorate

harm() {
    ha-manager set ip:10.77.0.100 --state stopped
}
