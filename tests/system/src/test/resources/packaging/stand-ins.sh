# shellcheck shell=bash
# Shell functions that install stand-ins for packages which the test machines cannot download. A stand-in has the name, the relations
# and the paths of the real package. Its service sleeps, and is started and stopped by the package's scripts as the real one is.
set -eu

# Builds /root/stand-ins/NAME.deb. Arguments: name, version, further control fields, service or '', paths of files.
build_stand_in() {
    local name=$1 version=$2 fields=$3 service=$4 root=/root/stand-ins/$1 path
    shift 4
    rm -rf "$root"
    mkdir -p "$root/DEBIAN"
    printf 'Package: %s\nVersion: %s\nArchitecture: %s\nMaintainer: Nobody <nobody@example.org>\nDescription: stand-in\n%b' \
        "$name" "$version" "$(dpkg --print-architecture)" "${fields:+$fields\n}" >"$root/DEBIAN/control"
    for path; do
        mkdir -p "$root${path%/*}"
        echo "# $name" >"$root$path"
    done
    if [ -n "$service" ]; then
        mkdir -p "$root/lib/systemd/system"
        printf '[Service]\nExecStart=/bin/sleep infinity\n' >"$root/lib/systemd/system/$service.service"
        printf '#!/bin/sh\nsystemctl daemon-reload && systemctl start %s\n' "$service" >"$root/DEBIAN/postinst"
        # shellcheck disable=SC2016 # for the written script
        printf '#!/bin/sh\n[ "$1" != remove ] || systemctl stop %s\n' "$service" >"$root/DEBIAN/prerm"
        chmod +x "$root"/DEBIAN/p*
    fi
    dpkg-deb -Znone --build "$root" "$root.deb" >/dev/null
}

# Installs Proxmox VE with Debian's build of libcorosync-common4. The apt hook of proxmox-ve is left out, because not every node has it.
install_proxmox() {
    build_stand_in corosync 3.1.9-pve1 'Depends: libcorosync-common4' corosync \
        /usr/sbin/corosync /usr/sbin/corosync-cfgtool /usr/sbin/corosync-quorumtool /etc/logrotate.d/corosync
    build_stand_in corosync-qdevice 3.0.3-1 'Depends: corosync (>= 2)' corosync-qdevice /usr/sbin/corosync-qdevice
    build_stand_in pve-cluster 8.1.3 'Depends: corosync (>= 2.3.4-1), fuse, sqlite3' pve-cluster \
        /usr/bin/pmxcfs /usr/bin/create_pmxcfs_db /usr/share/man/man8/pmxcfs.8.gz /usr/share/perl5/PVE/{Cluster,IPCC}.pm
    build_stand_in libpve-cluster-perl 8.1.3 '' '' /usr/share/perl5/PVE/DataCenterConfig.pm
    build_stand_in libpve-cluster-api-perl 8.1.3 'Depends: libpve-cluster-perl' '' \
        /usr/bin/pvecm /usr/share/bash-completion/completions/pvecm
    build_stand_in pve-ha-manager 4.0.7 'Depends: pve-cluster' pve-ha-lrm /usr/sbin/pve-ha-lrm
    build_stand_in qemu-server 8.4.1 'Depends: pve-cluster' '' /usr/sbin/qm
    build_stand_in pve-manager 8.4.21 'Depends: pve-cluster (>= 8.0.5), libpve-cluster-api-perl, pve-ha-manager, qemu-server' pveproxy \
        /usr/bin/pveproxy
    build_stand_in proxmox-ve 8.4.0 'Depends: pve-manager, qemu-server' ''
    dpkg -i /root/stand-ins/*.deb
}

# Installs Proxmox's build $1 of libcorosync-common4.
install_proxmox_library() {
    build_stand_in libcorosync-common4 "$1" 'Multi-Arch: same' ''
    dpkg -i /root/stand-ins/libcorosync-common4.deb
}

# Installs corosync-notifyd with its unit in /usr/lib, where the packages of Debian 13 have theirs.
install_notifyd_of_debian_13() {
    build_stand_in corosync-notifyd 3.1.9-2 'Depends: corosync' '' /usr/lib/systemd/system/corosync-notifyd.service
    dpkg -i /root/stand-ins/corosync-notifyd.deb
}

# Installs a package with the relations of those releases of Quorate that provided pve-cluster.
install_earlier_quorate() {
    local names='corosync, corosync-notifyd, corosync-qdevice, corosync-qnetd, pve-cluster'
    build_stand_in quorate 0.1.0~1 "Provides: corosync (= 3.1.7), pve-cluster (= 9.1.6)\nConflicts: $names\nReplaces: $names" '' \
        /usr/sbin/corosync /usr/bin/pmxcfs /usr/bin/pvecm
    dpkg -i /root/stand-ins/quorate.deb
}
