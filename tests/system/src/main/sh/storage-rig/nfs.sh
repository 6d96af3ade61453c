# shellcheck shell=bash disable=SC2154 # 'storage' sets the variables
# A file on NFS 4.2 from nfs-ganesha, with the kernel's client.

serve() {
    mkdir -p /srv/export /run/ganesha /var/lib/nfs/ganesha
    truncate -s 16M /srv/export/disk.raw /srv/export/installer.iso
    cat >/srv/ganesha.conf <<END
NFS_CORE_PARAM { Protocols = 4; Enable_NLM = false; Enable_RQUOTA = false; Enable_UDP = false; }
NFSV4 { Graceless = true; Only_Numeric_Owners = true; }
NFS_KRB5 { Active_krb5 = false; }
EXPORT { Export_Id = 1; Path = /srv/export; Pseudo = /export; Access_Type = RW; Squash = None; SecType = sys; FSAL { Name = VFS; } }
END
    ganesha.nfsd -F -f /srv/ganesha.conf -L /srv/ganesha.log -p /run/ganesha/pid &
    retry grep 'NFS SERVER INITIALIZED' /srv/ganesha.log
}

witness() {
    stat -c %y /srv/export/disk.raw
}

mount_export() {
    mkdir -p "/mnt/pve/$1"
    mount -t nfs -o vers=4.2 "$server:/export" "/mnt/pve/$1"
    printf 'nfs: %s\n\tserver %s\n\texport /export\n' "$1" "$server"
}

attach() {
    mount_export guests
}

volume() {
    echo /mnt/pve/guests/disk.raw
}

drain() {
    read_volume
}
