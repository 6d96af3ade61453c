# A signal stops PostgreSQL, which has no health check.
# machine: 2
# cluster: ha
# finding: QR-HA-027
# says: postgresql.service on pvhp2 .* SIGSTOP
# recorded: quorate

harm() {
    systemctl kill -s STOP "postgresql@*"
}
