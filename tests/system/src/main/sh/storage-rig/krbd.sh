# shellcheck shell=bash disable=SC2154 # 'storage' sets the variables
# An RBD image that the kernel maps.

# shellcheck source=tests/system/src/main/sh/storage-rig/librbd.sh
. "$rig/librbd.sh"

attach() {
    configure
    modprobe rbd
    rbd map guests/vm-100-disk-0 >&2
    rbd map guests/vm-101-disk-0 >&2
    printf 'rbd: guests\n\tpool guests\n\tkrbd 1\n'
}

volume() {
    echo /dev/rbd0
}

drain() {
    read_volume
}

# On the server: writes as the VM's next instance does, which breaks the lock of an owner that does not answer.
take_over() {
    configure
    qemu-io --format raw --cmd 'write 0 64k' rbd:guests/vm-100-disk-0 >&2
    ceph osd blocklist ls
}

# On the node: waits until the manager has removed the dead mappings, and maps the VM's disk again.
map_again() {
    retry test ! -e /dev/rbd0 -a ! -e /dev/rbd1
    rbd map guests/vm-100-disk-0
}
