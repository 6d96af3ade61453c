# shellcheck shell=bash disable=SC2154 # 'storage' sets the variables
# A zvol in a pool on an iSCSI disk, which another node could import.

# shellcheck source=tests/system/src/main/sh/storage-rig/zfs-local.sh
. "$rig/zfs-local.sh"
# shellcheck source=tests/system/src/main/sh/storage-rig/iscsi.sh
. "$rig/iscsi.sh"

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
