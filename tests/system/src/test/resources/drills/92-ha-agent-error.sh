# A file is in the way of the link that an OCF agent is to create.
# machine: 2
# cluster: ha
# finding: QR-HA-004
# says: ocf:link .*/srv/current exists but is not a symbolic link
# recorded: quorate

harm() {
    on_all "rm -f /srv/current; touch /srv/current"
}

by_hand() {
    on_all "rm -f /srv/current"
    clean_up ocf:link
}
