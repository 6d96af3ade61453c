# shellcheck shell=bash disable=SC2154 # 'storage' sets the variables
# A container's subvolume in a pool on the node's own disk. The node has it mounted too.

# shellcheck source=tests/system/src/main/sh/storage-rig/zfs-shared.sh
. "$rig/zfs-shared.sh"
# shellcheck source=tests/system/src/main/sh/storage-rig/local-lvm.sh
. "$rig/local-lvm.sh"

attach() {
    find_disk
    create_pool inside "$disk"
}

format() {
    zfs create inside/subvol-100-disk-0
}

mount_root() {
    mount --bind /inside/subvol-100-disk-0 "$lxc/rootfs"
}

witness() {
    find /inside/subvol-100-disk-0 -maxdepth 1 -type f -exec cksum {} +
}

drain() {
    zpool sync
}
