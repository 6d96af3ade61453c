# shellcheck shell=bash
# Sets up Debian's Ceph with a monitor, a manager and a small OSD on each of three machines. The pool keeps three copies, and needs two.

FSID=5e1f0c3a-7b52-4c0e-9d55-0a6f3c1b2d77

prepare_ceph() {
    cat >/srv/shared/ceph.conf <<END
[global]
fsid = $FSID
mon_host = $1
auth_allow_insecure_global_id_reclaim = false
mon_data_avail_warn = 1
mon_data_avail_crit = 0
mgr_initial_modules =
osd_pool_default_pg_autoscale_mode = off
bluestore_block_size = 2147483648
osd_mclock_skip_benchmark = true
END
    ceph-authtool -C /srv/shared/admin.keyring -g -n client.admin --cap mon 'allow *' --cap osd 'allow *' --cap mgr 'allow *'
    ceph-authtool -C /srv/shared/mon.keyring -g -n mon. --cap mon 'allow *' --import-keyring /srv/shared/admin.keyring
    chmod a+r /srv/shared/mon.keyring
}

start_monitor() {
    local data=/var/lib/ceph/mon/ceph-$HOSTNAME
    cp /srv/shared/ceph.conf /etc/ceph
    cp /srv/shared/admin.keyring /etc/ceph/ceph.client.admin.keyring
    ceph-mon --mkfs -i "$HOSTNAME" --keyring /srv/shared/mon.keyring --public-addr "$1"
    chown -R ceph: "$data" /var/log/ceph
    systemctl enable --now ceph.target ceph-mon.target "ceph-mon@$HOSTNAME"
}

start_manager_and_osd() {
    local manager=/var/lib/ceph/mgr/ceph-$HOSTNAME osd=/var/lib/ceph/osd/ceph-$1 uuid
    uuid=$(cat /proc/sys/kernel/random/uuid)
    mkdir -p "$manager" "$osd"
    ceph auth get-or-create "mgr.$HOSTNAME" mon 'allow profile mgr' osd 'allow *' >"$manager/keyring"
    ceph osd new "$uuid" "$1"
    ceph auth get-or-create "osd.$1" mon 'allow profile osd' mgr 'allow profile osd' osd 'allow *' >"$osd/keyring"
    ceph-osd -i "$1" --mkfs --osd-uuid "$uuid"
    chown -R ceph: "$manager" "$osd" /var/log/ceph
    systemctl enable --now ceph-mgr.target ceph-osd.target "ceph-mgr@$HOSTNAME" "ceph-osd@$1"
}

# Makes the image rbd/guest, which begins with the file $1.
create_image() {
    ceph osd pool create rbd 8
    rbd pool init rbd
    cp "$1" /root/disk
    truncate -s 4M /root/disk
    rbd import /root/disk guest
}
