# The nodelist uses a host name, which one machine resolves to a different address.
# machine: 2
# finding: QR-CONF-002
# recorded: quorate

harm() {
    on_all "echo 10.77.1.1 ring1 >>/etc/hosts; sed -i 's/10.77.1.1$/ring1/' /etc/corosync/corosync.conf"
    sed -i 's/^10.77.1.1 ring1/10.77.1.9 ring1/' /etc/hosts
    corosync-cfgtool -R || :
}

tidy() {
    on_all 'cp /etc/pve/corosync.conf /etc/corosync/corosync.conf'
    for node in 1 2 3; do ssh 10.77.0.$node systemctl restart corosync; done
}
