# Somebody has set a CPU quota on the corosync service.
# machine: 3
# finding: QR-NODE-003
# recorded: quorate

harm() {
    systemctl set-property corosync CPUQuota=30%
}
