# shellcheck shell=bash
# Shell functions that install stand-ins for packages which the test machines cannot download. A stand-in has the name, the relations
# and the paths of the real package. Its service sleeps, and is started and stopped by the package's scripts as the real one is.
set -eu

# Prints the unit of a service. While /root/ha exists, the LRM arms the watchdog.
unit_of() {
    case $1 in
    pve-cluster)
        cat <<'END'
[Unit]
DefaultDependencies=no
Wants=corosync.service
Before=corosync.service
After=network.target
[Service]
Type=forking
PIDFile=/run/pve-cluster.pid
# Once /etc/pve exists, this link stands for a writable mount.
ExecStart=/bin/sh -c '[ ! -d /etc/pve ] || ln -sfn nodes /etc/pve/local; sleep infinity & echo $$! >/run/pve-cluster.pid'
KillMode=mixed
TimeoutStopSec=10
Restart=on-failure
END
        ;;
    pve-ha-lrm)
        cat <<'END'
[Service]
ExecStartPre=/bin/sh -c '[ ! -e /root/ha ] || mkdir /run/watchdog-mux.active'
ExecStart=/bin/sleep infinity
ExecStopPost=/bin/rm -rf /run/watchdog-mux.active
END
        ;;
    pveproxy)
        # It takes port 8006, and never answers.
        cat <<'END'
[Service]
ExecStart=/usr/bin/perl -MIO::Socket::INET -e '$$port = IO::Socket::INET->new(LocalPort => 8006, Listen => 999, ReuseAddr => 1) or die; sleep'
END
        ;;
    *) printf '[Service]\nExecStart=/bin/sleep infinity\n' ;;
    esac
}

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
        unit_of "$service" >"$root/lib/systemd/system/$service.service"
        printf '#!/bin/sh\nsystemctl daemon-reload && systemctl restart %s\n' "$service" >"$root/DEBIAN/postinst"
        # shellcheck disable=SC2016 # for the written script
        printf '#!/bin/sh\n[ "$1" != remove ] || systemctl stop %s\n' "$service" >"$root/DEBIAN/prerm"
        chmod +x "$root"/DEBIAN/p*
    fi
    dpkg-deb -Znone --build "$root" "$root.deb" >/dev/null
}

# Builds pve-cluster in the version $1.
build_pve_cluster() {
    build_stand_in pve-cluster "$1" 'Depends: corosync (>= 2.3.4-1), fuse, sqlite3' pve-cluster /usr/lib/sysctl.d/10-pve.conf \
        /usr/bin/pmxcfs /usr/bin/create_pmxcfs_db /usr/share/man/man8/pmxcfs.8.gz /usr/share/perl5/PVE/{Cluster,IPCC}.pm
}

# Builds pve-ha-manager in the version $1.
build_pve_ha_manager() {
    build_stand_in pve-ha-manager "$1" 'Depends: pve-cluster' pve-ha-lrm /usr/sbin/pve-ha-lrm
}

# Builds /root/stand-ins/corosync.deb in the version $1 from Debian's package, which apt has kept, so that the ring still works.
build_corosync() {
    local root=/root/stand-ins/corosync
    rm -rf "$root"
    dpkg-deb --raw-extract /var/cache/apt/archives/corosync_*.deb "$root"
    sed -i "s/^Version: .*/Version: $1/" "$root/DEBIAN/control"
    dpkg-deb -Znone --build "$root" "$root.deb" >/dev/null
}

# Builds the packages of Proxmox VE $1 (8, 9.2 or 9.3) above corosync. The apt hook of proxmox-ve is left out, because not every node
# has it.
build_proxmox_above_corosync() {
    local cluster ha qemu manager needs
    case $1 in
    8) cluster=8.1.3 ha=4.0.7 qemu=8.4.1 manager=8.4.21 needs='pve-cluster (>= 8.0.5), pve-ha-manager' ;;
    9.2) cluster=9.1.6 ha=5.2.0 qemu=9.2.1 manager=9.2.11 needs='pve-cluster (>= 9.0.1), pve-ha-manager' ;;
    9.3) cluster=9.1.17 ha=5.2.8 qemu=9.2.26 manager=9.3.1 needs='pve-cluster (>= 9.1.13), pve-ha-manager (>= 5.2.7)' ;;
    esac
    build_pve_cluster $cluster
    build_stand_in libpve-cluster-perl $cluster '' '' /usr/share/perl5/PVE/DataCenterConfig.pm
    build_stand_in libpve-cluster-api-perl $cluster 'Depends: libpve-cluster-perl' '' \
        /usr/bin/pvecm /usr/share/bash-completion/completions/pvecm /usr/share/zsh/vendor-completions/_pvecm
    build_pve_ha_manager $ha
    build_stand_in qemu-server $qemu 'Depends: pve-cluster' '' /usr/sbin/qm
    build_stand_in pve-manager $manager "Depends: $needs, libpve-cluster-api-perl, qemu-server" pveproxy \
        /usr/bin/pveproxy /usr/bin/pvesh
    build_stand_in proxmox-ve ${manager%.*}.0 'Depends: pve-manager, qemu-server' ''
}

install_proxmox_above_corosync() {
    build_proxmox_above_corosync "$1"
    dpkg -i /root/stand-ins/*.deb
}

# Installs Proxmox VE 8 with Debian's build of libcorosync-common4.
install_proxmox() {
    build_stand_in corosync 3.1.9-pve1 'Depends: libcorosync-common4' corosync \
        /usr/sbin/corosync /usr/sbin/corosync-cfgtool /usr/sbin/corosync-quorumtool /etc/logrotate.d/corosync
    build_stand_in corosync-qdevice 3.0.3-1 'Depends: corosync (>= 2)' corosync-qdevice /usr/sbin/corosync-qdevice
    install_proxmox_above_corosync 8
}

# Prints the files of Proxmox's packages and of sshd with their checksums.
files_of_proxmox() {
    dpkg-query -L corosync pve-cluster libpve-cluster-perl libpve-cluster-api-perl pve-ha-manager qemu-server pve-manager |
        xargs -I FILE find FILE /etc/ssh/sshd_config -maxdepth 0 -type f ! -name corosync.conf | sort -u | xargs md5sum
}

# Admits what the default rules of pve-firewall admit. The management network is that of link 0, and the ring has link 1 to itself.
start_pve_firewall() {
    nft -f - <<'END'
table inet pve {
    chain input {
        type filter hook input priority 0; policy drop;
        iif lo accept
        ct state established,related accept
        ip protocol icmp accept
        ip saddr 10.77.0.0/24 tcp dport { 22, 3128, 5900-5999, 8006, 60000-60050 } accept
        ip saddr 10.77.1.0/24 udp dport 5404-5405 accept
    }
}
END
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
