# A rate limit that was meant for backups applies to a corosync interface.
# machine: 3
# finding: QR-LINK-005
# recorded: quorate

harm() {
    tc qdisc add dev eth1 root tbf rate 200kbit burst 2kb latency 100ms
}
