# Returns a cluster to health after a drill has failed at any point, so that the next drill can run. The test calls save() on each machine
# of the healthy cluster. After a failure it calls reset_machine() on each, then start_services() on each, then reset_cluster() on one.

saved=/root/healthy

save() {
    mkdir -p $saved
    cp -a /etc/corosync/corosync.conf /etc/corosync/authkey /etc/hosts $saved
}

# $1 is a config_version above all that the cluster has had. Without it, each pmxcfs would install the corosync.conf of its own database
# at its start, and the corosync of a node that has missed a change would exit.
reset_machine() {
    for pid in $(pidof corosync pmxcfs); do kill -CONT "$pid"; done
    nft flush ruleset
    ip route flush type blackhole
    for link in 0 1; do
        ip link set eth$link up mtu 1500
        ip address replace "10.77.$link.$(hostname | tr -dc 0-9)/24" dev eth$link
        if tc qdisc show dev eth$link | grep -q tbf; then tc qdisc del dev eth$link root; fi
    done
    rm -rf /run/systemd/system/quorate-api.service.d
    systemctl unmask corosync
    systemctl daemon-reload
    systemctl set-property corosync CPUQuota=
    systemctl stop pve-cluster corosync quorate-api
    # A pmxcfs in local mode is not a service.
    for pid in $(pidof pmxcfs); do
        kill "$pid"
        tail --pid="$pid" -f /dev/null
    done
    if mountpoint -q /var/lib/corosync; then umount /var/lib/corosync; fi
    cp -a $saved/corosync.conf $saved/authkey /etc/corosync
    sed -i "s/config_version: .*/config_version: $1/" /etc/corosync/corosync.conf
    cp $saved/hosts /etc/hosts
    systemctl reset-failed
}

start_services() {
    systemctl start pve-cluster corosync quorate-api
}

reset_cluster() {
    rm -rf /etc/pve/nodes/old
    cp /etc/corosync/corosync.conf /etc/pve/corosync.conf.new
    mv /etc/pve/corosync.conf.new /etc/pve/corosync.conf
}
