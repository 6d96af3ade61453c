# shellcheck shell=bash disable=SC2154 # 'storage' sets the variables
# A logical volume on a multipath device that queues without a path, over two iSCSI sessions with tgt.

target=iqn.2026-01.org.quorate:guests

serve() {
    ip address add 10.77.0.3/24 dev eth0
    truncate -s 256M /srv/lun
    tgtd --foreground &
    retry tgtadm --op show --mode system
    tgtadm --lld iscsi --op new --mode target --tid 1 --targetname $target
    tgtadm --lld iscsi --op new --mode logicalunit --tid 1 --lun 1 --backing-store /srv/lun
    tgtadm --lld iscsi --op bind --mode target --tid 1 --initiator-address ALL
}

witness() {
    stat -c %y /srv/lun
}

log_in() {
    local portal
    modprobe --all iscsi_tcp sd_mod
    echo InitiatorName=iqn.2026-01.org.quorate:one >/etc/iscsi/initiatorname.iscsi
    iscsid
    for portal; do
        iscsiadm --mode node --targetname $target --portal "$portal" --op new
        iscsiadm --mode node --targetname $target --portal "$portal" --login
        retry test -b "/dev/disk/by-path/ip-$portal:3260-iscsi-$target-lun-1"
    done
}

has_two_paths() {
    [ "$(dmsetup deps mpatha | cut -d ' ' -f 1)" = 2 ]
}

attach() {
    {
        printf 'defaults {\n user_friendly_names yes\n find_multipaths no\n no_path_retry queue\n}\n' >/etc/multipath.conf
        printf 'blacklist {\n devnode "^vd"\n}\n' >>/etc/multipath.conf
        modprobe --all dm_multipath dm_service_time
        log_in "$server" 10.77.0.3
        multipathd
        retry has_two_paths
        retry test -b /dev/mapper/mpatha
        vgcreate guests /dev/mapper/mpatha
        lvcreate --size 16M --name vm-100-disk-0 guests
        udevadm settle
    } >&2
    printf 'lvm: guests\n\tvgname guests\n\tshared 1\n'
}

volume() {
    echo /dev/guests/vm-100-disk-0
}

drain() {
    read_volume
}
