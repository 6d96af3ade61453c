#!/bin/sh
# The chassis of a machine for ipmi_sim: chassis-control.sh MACHINE get|set ITEM [VALUE]. SimulatedBmcs is at the other end of the files.
set -eu

case "$2 $3 ${4:-}" in
    'get power ') echo "power:$(cat "/srv/shared/$1.power")" ;;
    'set power 0') : >"/srv/shared/$1.switch-off" ;;
    *)
        echo "$*" >>/srv/shared/unexpected-chassis-requests
        exit 1
        ;;
esac
