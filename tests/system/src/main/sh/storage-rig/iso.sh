# shellcheck shell=bash disable=SC2154,SC2034 # this file and 'storage' share their variables
# An ISO image on NFS, in a VM whose disk is local.

# shellcheck source=tests/system/src/main/sh/storage-rig/nfs.sh
. "$rig/nfs.sh"

iso=/mnt/pve/images/installer.iso
# QEMU locks the file only if a device uses it.
machine=(-machine pc -accel "tcg,tb-size=1" -m 16 -S -drive "if=ide,format=raw,media=cdrom,aio=io_uring,file=$iso")

attach() {
    mount_export images
    printf '\ndir: guests\n\tpath /var/tmp\n'
    echo 'ide2: images:iso/installer.iso,media=cdrom' >/etc/pve/local/qemu-server/100.conf
    truncate -s 16M "$(volume)"
}

volume() {
    echo /var/tmp/disk.raw
}

drain() {
    dd if=$iso of=/dev/null iflag=direct bs=64k count=1 status=none
}

# On a machine with several CPUs, another thread than the leader usually closes the files, and the kernel then hides the process.
let_the_leader_exit_first() {
    chrt --fifo --pid 1 "$(cat /run/qemu-server/100.pid)"
}
