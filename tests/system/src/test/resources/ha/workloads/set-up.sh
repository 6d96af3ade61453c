#!/bin/bash
# Prepares a machine for real services, as an operator would before adding them. The packages' units stay as they are.
#   set-up.sh FUNCTION [ARGUMENT...]
set -eu

# Puts Debian's empty databases on the shared disks, with a second one of PostgreSQL for the OCF agent. One machine does this.
format_disks() {
    cp -a /var/lib/postgresql /tmp/postgresql
    cp -a /tmp/postgresql/15/main /tmp/postgresql/agent
    printf 'port = 5433\ncluster_name = agent\n' >/tmp/postgresql/agent/postgresql.conf
    cp -a /etc/postgresql/15/main/pg_{hba,ident}.conf /tmp/postgresql/agent
    mkfs.ext4 -q -d /tmp/postgresql -E "root_owner=$(stat -c %u:%g /var/lib/postgresql)" /dev/shared-postgresql
    mkfs.ext4 -q -d /var/lib/mysql -E "root_owner=$(stat -c %u:%g /var/lib/mysql)" /dev/shared-mariadb
}

# No resource mounts this directory, so no unmount ends a server that the guard has missed.
postgresql_in_shared_directory() {
    [ -d /srv/shared/15/main ] || cp -a /var/lib/postgresql/15 /srv/shared
    pg_conftool 15 main set data_directory /srv/shared/15/main
}

postgresql_on_the_network() {
    pg_conftool 15 main set listen_addresses '*'
    echo 'host all postgres 10.77.0.0/24 trust' >>/etc/postgresql/15/main/pg_hba.conf
}

mariadb_in_shared_directory() {
    [ -d /srv/shared/mysql ] || cp -a /var/lib/mysql /srv/shared
    install -d -o mysql -g mysql /var/log/mysql
    # The agent's server needs this socket's port.
    systemctl disable --now mariadb.socket
}

database_client() {
    cat >"/etc/systemd/system/$1-client.service" <<END
[Service]
ExecStart=/bin/bash /media/workloads/database.sh $1 write

[Install]
WantedBy=multi-user.target
END
    systemctl enable --now "$1-client"
}

container() {
    install /media/workloads/container-runtime.sh /usr/local/bin/container-runtime
    cat >/etc/docker/daemon.json <<END
{
  "bridge": "none", "iptables": false, "ip-forward": false, "storage-driver": "vfs",
  "default-runtime": "nested", "runtimes": {"nested": {"path": "/usr/local/bin/container-runtime"}}
}
END
    systemctl enable --now docker
    mkdir -p /tmp/image/bin
    cp /usr/bin/busybox /tmp/image/bin
    echo 'trap exit TERM; while sleep 0.3; do hostname >>/shared/container.acknowledged; done' >/tmp/image/tick
    tar -C /tmp/image -c . | docker import - app
    cat >/etc/systemd/system/container.service <<END
[Unit]
Requires=docker.service
After=docker.service

[Service]
ExecStart=docker run --rm --name app --network host --volume /srv/shared:/shared app busybox sh /tick
ExecStop=docker stop app
END
}

# The disk is shareable, because QEMU's lock would hide a second copy.
libvirt_guest() {
    cat >>/etc/libvirt/qemu.conf <<END
user = "root"
cgroup_controllers = []
namespaces = []
security_driver = "none"
remember_owner = 0
END
    cat >/etc/libvirt/counter.xml <<END
<domain type="qemu" xmlns:qemu="http://libvirt.org/schemas/domain/qemu/1.0">
  <name>counter</name>
  <memory unit="MiB">16</memory>
  <os><type arch="x86_64" machine="pc">hvm</type></os>
  <features><acpi/></features>
  <devices>
    <disk type="block">
      <driver name="qemu" type="raw" cache="none"/><source dev="/dev/shared-guest"/><target dev="vda"/><shareable/>
    </disk>
    <controller type="usb" model="none"/>
  </devices>
  <qemu:commandline>
    <qemu:arg value="-chardev"/><qemu:arg value="file,id=report,append=on,path=/srv/shared/guest.acknowledged"/>
    <qemu:arg value="-device"/><qemu:arg value="isa-debugcon,chardev=report"/>
  </qemu:commandline>
</domain>
END
    systemctl enable --now libvirtd virtlogd.socket
}

"$@"
