# The manager of a standby is masked for an upgrade, and forgotten.
# machine: 3
# cluster: ha
# finding: QR-HA-002
# says: manager on pvhp3 .* is stopped
# recorded: quorate

harm() {
    systemctl mask --now quorate-ha
}
