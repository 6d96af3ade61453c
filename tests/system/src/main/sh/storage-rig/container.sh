# shellcheck shell=bash disable=SC2154 # 'storage' sets the variables
# The steps for a container of Debian's LXC, which is placed as Proxmox VE does it. Its root file system is the storage's volume.

lxc=/var/lib/lxc/100

# Only the container's monitor has this mount, in a namespace of its own.
mount_root() {
    mount -t ext4 "$(volume)" $lxc/rootfs
}

format() {
    mkfs.ext4 -qF -E nodiscard "$(volume)"
}

fill_root() {
    mount_root
    mkdir $lxc/rootfs/{bin,dev,proc,sys}
    cp /bin/busybox $lxc/rootfs/bin
    # One writer waits for the disk, and the other leaves its data in the cache.
    cat >$lxc/rootfs/init <<'END'
#!/bin/busybox sh
while sleep 0.25; do dd if=/dev/urandom of=/cached bs=64k count=1; done &
while sleep 0.25; do dd if=/dev/urandom of=/synced bs=64k count=1 conv=notrunc,fsync; done
END
    chmod +x $lxc/rootfs/init
    umount $lxc/rootfs
}

add_ct() {
    add_guest ct lxc lxc rootfs
    mkdir -p $lxc/rootfs
    modprobe loop
    { format && fill_root; } >/dev/console 2>&1
    cat >$lxc/config <<END
lxc.apparmor.profile = unconfined
lxc.console.path = none
lxc.cgroup.dir.monitor = lxc.monitor/100
lxc.cgroup.dir.container = lxc/100
lxc.cgroup.dir.container.inner = ns
lxc.monitor.unshare = 1
lxc.hook.version = 1
lxc.hook.pre-start = $rig/storage $kind mount_root
lxc.rootfs.path = $lxc/rootfs
lxc.mount.auto = proc:mixed sys:mixed
lxc.init.cmd = /init
lxc.net.0.type = veth
lxc.net.0.veth.pair = veth100i0
lxc.net.0.flags = up
END
}

start_ct() {
    lxc-start --name 100 --logfile /dev/console --logpriority warn
}

check_ct() {
    lxc-info --name 100 --state | grep RUNNING
}

has_no_ct() {
    [ ! -e /sys/class/net/veth100i0 ] && ! check_ct
}

# Keeps the container's mounts, as a backup or a shell on the host does.
hold_ct() {
    nsenter --mount --target "$(lxc-info --name 100 --pid --no-humanize)" /bin/busybox sleep 3600 >/dev/null 2>&1 &
    echo $! >/run/holder
}

release_ct() {
    if [ -e /run/holder ]; then
        kill "$(cat /run/holder)"
        retry test ! -e "/proc/$(cat /run/holder)/ns/mnt"
    fi
}

# Starts a guard whose exclusive open of the container's device always succeeds.
start_guard_without_device() {
    modprobe loop
    unshare --mount --propagation slave sh -ec "mount --bind /dev/null /dev/loop0; $0 $kind start_guard"
}
