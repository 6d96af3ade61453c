# Functions that every drill can use. A drill runs as root on its machine. First harm() injects the fault, and the test runs the command
# that the doctor suggests. Then by_hand() does what no command can, and tidy() leaves the cluster as the next drill expects it.
#
# A drill starts with these header lines, of which the last two are optional:
#   machine    the number of the machine that it runs on
#   finding    the code that the doctor must name first
#   recorded   the rings, quorate and corosync, on which its facts are recorded for RecordedDrillsTest
#   live       the ring on which every ./check runs it; ./check --soak runs all drills on both
#   asked      "there" if the doctor must be asked on the drill's own machine
# If a drill changes something new on a machine, restore.sh must undo that.
set -e

by_hand() { :; }
tidy() { :; }

on_all() {
    for node in 1 2 3; do
        ssh 10.77.0.$node "$1"
    done
}

# Changes the cluster's corosync.conf with a sed expression.
publish() {
    version=$(sed -n 's/ *config_version: //p' /etc/pve/corosync.conf)
    sed -e "$1" -e "s/config_version: .*/config_version: $((version + 1))/" /etc/pve/corosync.conf >/etc/pve/corosync.conf.new
    mv /etc/pve/corosync.conf.new /etc/pve/corosync.conf
}
