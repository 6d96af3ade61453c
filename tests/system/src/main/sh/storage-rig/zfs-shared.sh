# shellcheck shell=bash disable=SC2154 # 'storage' sets the variables
# A zvol in a pool on an iSCSI disk, which another node could import.

# shellcheck source=tests/system/src/main/sh/storage-rig/iscsi.sh
. "$rig/iscsi.sh"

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

attach() {
    log_in "$server" >&2
    create_pool outside "/dev/disk/by-path/ip-$server:3260-iscsi-$target-lun-1"
}

volume() {
    echo /dev/zvol/outside/vm-100-disk-0
}

drain() {
    zpool sync
}
