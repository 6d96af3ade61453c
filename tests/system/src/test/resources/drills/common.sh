# Functions that every drill can use. A drill runs as root on its machine. First harm() injects the fault, and the test runs the command
# that the doctor suggests. Then by_hand() does what no command can, and tidy() leaves the cluster as the next drill expects it.
#
# A drill starts with these header lines, of which only the first three are required:
#   machine    the number of the machine that it runs on
#   finding    the code that the doctor must name first
#   recorded   the rings, quorate and corosync, on which its facts are recorded for RecordedDrillsTest
#   live       the ring on which every ./check runs it; ./check --soak runs all drills
#   cluster    "three" (the default); "qdevice" for nodes 1 and 2 with qnetd on machine 3; "two-node" for nodes 1 and 2 with two_node: 1;
#              "ha" for three nodes with the services of HaDrillsTest
#   asked      the number of the machine on which the doctor must be asked, or "there" for the drill's own
#   unplug     a link on which the machine's cable is pulled after harm(), and plugged in again after the doctor's command
#   says       a Java regular expression that must be found in the first headline
#   also       further codes that the doctor must report
#   never      a Java regular expression that must be found in no advice and no command
#   spends     "cluster" if the cluster cannot be tidied; the next drill then gets new machines, as it does after a failure
# The cluster is named "drills". The test sets node_count to the number of its nodes.
set -e

harm() { :; }
by_hand() { :; }
tidy() { :; }

# A drill's own logins remember no host key, because the doctor's commands must work on a node whose operator has never used ssh there.
ssh() {
    command ssh -o StrictHostKeyChecking=no -o UserKnownHostsFile=/dev/null -o LogLevel=ERROR "$@"
}

on_all() {
    for node in $(seq "${node_count:-3}"); do
        ssh "10.77.0.$node" "$1"
    done
}

# Changes the cluster's corosync.conf with a sed expression.
publish() {
    version=$(sed -n 's/ *config_version: //p' /etc/pve/corosync.conf)
    sed -e "$1" -e "s/config_version: .*/config_version: $((version + 1))/" /etc/pve/corosync.conf >/etc/pve/corosync.conf.new
    mv /etc/pve/corosync.conf.new /etc/pve/corosync.conf
}

# Clears the failures of an HA service, and waits until all services are back on node 2.
clean_up() {
    ha-manager cleanup "$1"
    while ha-manager status | grep '^service' | grep -qv '(pvhp2, started)'; do sleep 1; done
}
