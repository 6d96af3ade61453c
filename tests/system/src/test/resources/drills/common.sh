# What every drill can use. A drill is run by root on its machine: first harm(); then the doctor's command is pasted; then by_hand() does
# what no command can; then tidy() leaves the cluster as the next drill expects it.
set -e

by_hand() { :; }
tidy() { :; }

on_all() {
    for node in 1 2 3; do
        ssh 10.77.0.$node "$1"
    done
}

# Changes the cluster's corosync.conf by an expression of sed.
publish() {
    version=$(sed -n 's/ *config_version: //p' /etc/pve/corosync.conf)
    sed -e "$1" -e "s/config_version: .*/config_version: $((version + 1))/" /etc/pve/corosync.conf >/etc/pve/corosync.conf.new
    mv /etc/pve/corosync.conf.new /etc/pve/corosync.conf
}
