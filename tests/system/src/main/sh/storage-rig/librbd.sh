# shellcheck shell=bash disable=SC2154 # 'storage' sets the variables
# An RBD image that QEMU opens itself. Ceph has one monitor, and one OSD in memory.

export CEPH_CONF=/run/ceph.conf
fsid=7d1f5c52-3f0b-4c6e-9a57-0c1d2e3f4a5b

configure() {
    cat >$CEPH_CONF <<END
[global]
fsid = $fsid
mon_host = $server
public_network = $server/24
auth_cluster_required = none
auth_service_required = none
auth_client_required = none
run_dir = /run
log_file = /run/\$name.log
mon_cluster_log_to_file = false
mon_data = /srv/mon
mon_data_avail_crit = 0
osd_data = /srv/osd
osd_objectstore = memstore
osd_client_watch_timeout = 10
osd_class_update_on_start = false
osd_crush_update_on_start = false
osd_pool_default_size = 1
osd_crush_chooseleaf_type = 0
END
}

has_osd() {
    ceph osd stat | grep ' 1 up'
}

serve() {
    configure
    mkdir /srv/mon /srv/osd
    monmaptool --create --add one "$server" --fsid $fsid /srv/monmap
    ceph-mon --mkfs --id one --monmap /srv/monmap
    ceph-mon --foreground --id one &
    ceph osd create
    # An OSD that does this itself may ask before it knows the cluster's id, and exits when the monitor refuses.
    ceph osd crush add osd.0 1 root=default
    ceph-osd --mkfs --id 0
    ceph-osd --foreground --id 0 &
    retry has_osd
    ceph osd pool create guests 1
    rbd create --size 16M guests/vm-100-disk-0
    rbd create --size 16M guests/vm-101-disk-0
}

# A reader takes no lock, so Ceph's own fencing does not hide a late write.
witness() {
    configure
    rbd export --no-progress guests/vm-100-disk-0 - | cksum
}

attach() {
    configure
    printf 'rbd: guests\n\tpool guests\n\tkrbd 0\n'
}

volume() {
    echo "rbd:guests/vm-100-disk-0:conf=$CEPH_CONF"
}

# The client has died with QEMU, and only its connections can be left.
drain() {
    retry has_sent_all
}
