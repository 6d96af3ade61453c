# corosync.conf was changed on all nodes, but nobody reloaded it.
# machine: 2
# finding: QR-CONF-011
# recorded: quorate

harm() {
    on_all "sed -i 's/^totem {/&\n  join: 60/' /etc/corosync/corosync.conf"
}

tidy() {
    on_all 'cp /etc/pve/corosync.conf /etc/corosync/corosync.conf'
    corosync-cfgtool -R
}
