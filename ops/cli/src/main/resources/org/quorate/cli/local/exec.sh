# shellcheck shell=sh
# Runs a program in a mount namespace in which corosync's client libraries connect to one node of a local cluster.
# $1 is the node's directory, and the other arguments are the program. If /etc/libqb/force-filesystem-sockets exists, libqb uses socket
# files instead of machine-wide abstract sockets. Debian's libqb looks for them in /tmp; the upstream default is /var/run.
set -eu
node=$1
shift

# Creates a writable stand-in for the directory $1, with a symbolic link to each of its existing entries.
layer() {
    top=$node/exec$1
    mkdir -p "$top"
    mount -t tmpfs -o "mode=$2" quorate "$top"
    mkdir "$top/.machine"
    mount --rbind "$1" "$top/.machine"
    for entry in "$1"/* "$1"/.[!.]*; do
        if [ -e "$entry" ] || [ -L "$entry" ]; then
            ln -s ".machine/${entry##*/}" "$top/${entry##*/}"
        fi
    done
}

# Replaces $1 with a symbolic link to $2.
replace() {
    rm -f "$1"
    ln -s "$2" "$1"
}

layer /etc 755
layer /run 755
layer /tmp 1777
rm -f "$node/exec/etc/libqb"
mkdir "$node/exec/etc/libqb"
: >"$node/exec/etc/libqb/force-filesystem-sockets"
for service in cfg cmap cpg pve2 quorum votequorum; do
    replace "$node/exec/run/$service" "$node/ipc/$service"
    replace "$node/exec/tmp/$service" "$node/ipc/$service"
done
# These links let Quorate's own tools find the node too.
rm -f "$node/exec/run/quorate" "$node/exec/run/pve-cluster"
mkdir "$node/exec/run/quorate" "$node/exec/run/pve-cluster"
ln -s "$node/control.sock" "$node/exec/run/quorate/control.sock"
ln -s "$node/fs/control.sock" "$node/exec/run/pve-cluster/control.sock"
QUORATE_CLIENT_SOCKETS=$node/ipc
export QUORATE_CLIENT_SOCKETS

# /tmp is mounted last, because the node's directory may be in it. Afterwards that directory is reached through a link.
here=$(pwd)
mount --rbind "$node/exec/etc" /etc
mount --rbind "$node/exec/run" /run
mount --rbind "$node/exec/tmp" /tmp
cd "$here"
exec "$@"
