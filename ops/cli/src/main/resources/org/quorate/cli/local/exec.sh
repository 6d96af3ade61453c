# shellcheck shell=sh
# Runs a program in a mount name space where the libraries of corosync's clients find one node of a local cluster.
# $1: the node's folder; the rest: the program. libqb takes sockets in a directory, in the place of names that the whole machine has, if
# /etc/libqb/force-filesystem-sockets exists; Debian's looks in /tmp, its default is /var/run.
set -eu
node=$1
shift

# A directory that looks like $1 and can get other entries: what is there stays where it was, and is linked to.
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

# $1 links to $2, whatever is there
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
# so that our own tools find it, too
rm -f "$node/exec/run/quorate" "$node/exec/run/pve-cluster"
mkdir "$node/exec/run/quorate" "$node/exec/run/pve-cluster"
ln -s "$node/control.sock" "$node/exec/run/quorate/control.sock"
ln -s "$node/fs/control.sock" "$node/exec/run/pve-cluster/control.sock"
QUORATE_CLIENT_SOCKETS=$node/ipc
export QUORATE_CLIENT_SOCKETS

# /tmp last: the node's folder may be in it, and then has its name by a link
here=$(pwd)
mount --rbind "$node/exec/etc" /etc
mount --rbind "$node/exec/run" /run
mount --rbind "$node/exec/tmp" /tmp
cd "$here"
exec "$@"
