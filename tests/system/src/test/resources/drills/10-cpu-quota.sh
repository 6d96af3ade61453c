# Somebody has limited the service.
# machine: 3
# finding: QR-NODE-003
# recorded: quorate

harm() {
    systemctl set-property corosync CPUQuota=30%
}
