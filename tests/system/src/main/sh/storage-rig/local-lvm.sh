# shellcheck shell=bash disable=SC2154 # 'storage' sets the variables
# A logical volume on the node's own disk. Only the node can be its witness.

disk=/dev/disk/by-id/ata-QEMU_HARDDISK_local

serve() {
    echo 'This storage has no server.'
}

find_disk() {
    modprobe --all ata_piix sd_mod
    retry test -b $disk
}

attach() {
    {
        find_disk
        vgcreate guests $disk
        lvcreate --size 16M --name vm-100-disk-0 guests
        udevadm settle
    } >&2
    printf 'lvm: guests\n\tvgname guests\n'
}

volume() {
    echo /dev/guests/vm-100-disk-0
}

witness() {
    dd if="$(volume)" iflag=direct bs=1M status=none | cksum
}

drain() {
    read_volume
}
