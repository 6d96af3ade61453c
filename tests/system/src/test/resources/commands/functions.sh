# shellcheck shell=bash disable=SC2154 # the test sets n
# The functions that the lines of the scripts can use. $n is the number of the machine.

# Starts a command in the transient unit $1.
background() {
    systemd-run -q --collect --same-dir -u "$1" "${@:2}"
}

# Succeeds if the unit $1 is active, and runs the command that follows.
unit_runs() {
    systemctl is-active -q "$1" && systemctl show -p ExecStart "$1" | grep -F "/usr/bin/${*:2} ;"
}

# Creates the shell script $1 with the text $2.
program() {
    mkdir -p "${1%/*}" && printf '#!/bin/sh\n%s\n' "$2" >"$1" && chmod +x "$1"
}

# Succeeds if this many nodes are members with a vote, and this one can write.
members() {
    [ "$(grep -c '"online": 1' /etc/pve/.members)" = "$1" ] && corosync-quorumtool -s | grep -E "^Nodes: +$1$" && date >"/etc/pve/written-$n"
}

# Prints the options for this machine's eight links.
links() {
    for link in {0..7}; do
        echo "--link$link 10.77.$link.$n"
    done
}

# Sets the key $1 of the section totem to $2 on all nodes.
set_totem() {
    perl -pe "s/(config_version: )(\\d+)/\$1.(\$2+1)/e; s/^ *$1:.*\\n//; s/^totem \\{/\$&\\n  $1: $2/" \
        /etc/pve/corosync.conf >/etc/pve/corosync.conf.new
    mv /etc/pve/corosync.conf.new /etc/pve/corosync.conf
}

# Makes this machine lose all that it knew of its cluster.
lose_disk() {
    systemctl stop quorate-api corosync pve-cluster
    rm -rf /var/lib/pve-cluster/* /var/lib/corosync/* /etc/corosync/{authkey,corosync.conf}
    systemctl start pve-cluster
}

# Prints the first digest in the JSON on the standard input.
digest() {
    grep -oE '[0-9a-f]{40}' | head -n 1
}
