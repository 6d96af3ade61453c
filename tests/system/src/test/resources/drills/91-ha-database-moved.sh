# A chmod keeps PostgreSQL from starting on its node. The error is in the journal of another unit than the managed one.
# machine: 2
# cluster: ha
# finding: QR-HA-026
# says: postgresql.service .* on pvhp2 .*data directory .* has invalid permissions
# recorded: quorate

harm() {
    chmod 777 /var/lib/postgresql/*/main
    systemctl restart postgresql || :
}

by_hand() {
    chmod 700 /var/lib/postgresql/*/main
    clean_up systemd:postgresql.service
}
