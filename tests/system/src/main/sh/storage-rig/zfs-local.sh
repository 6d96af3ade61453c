# shellcheck shell=bash disable=SC2154 # 'storage' sets the variables
# A zvol in a pool on the node's own ATA disk.

create_pool() {
    local module
    for module in spl znvpair zcommon zavl icp zlua zunicode zzstd zfs; do
        [ -d "/sys/module/$module" ] || insmod "$rig/zfs-modules/$module.ko"
    done
    retry test -b "$2"
    zpool create "$1" "$2"
    zfs create -V 16M "$1/vm-100-disk-0"
    retry test -b "/dev/zvol/$1/vm-100-disk-0"
    printf 'zfspool: guests\n\tpool %s\n' "$1"
}

serve() {
    sleep infinity &
}

attach() {
    modprobe --all ata_piix sd_mod
    create_pool inside /dev/disk/by-id/ata-QEMU_HARDDISK_local
}

witness() {
    stat -c %y /srv/local-disk
}

volume() {
    echo /dev/zvol/inside/vm-100-disk-0
}

drain() {
    zpool sync
}
