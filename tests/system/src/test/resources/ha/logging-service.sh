#!/bin/bash
# The service of the HA tests. It appends its name, node, instance and time in microseconds to a log that all machines share. It takes
# no lock, because a lock would prevent the double run that the tests look for.
set -eu

echo "${QUORATE_FENCING_TOKEN:-}" >"/srv/shared/$INVOCATION_ID.token"

# Reading from this pipe waits without starting a process.
exec 3<> <(:)

append() {
    echo "$1 $HOSTNAME $INVOCATION_ID ${EPOCHREALTIME/./}" >>/srv/shared/services.log
    read -r -t 0.2 -u 3 || :
}

stopping=
trap stopping=yes TERM
until [ -n "$stopping" ]; do append "$1"; done
# The stop takes 3 s, so that a start which does not wait for it shows as an overlap.
for _ in {1..15}; do append "$1"; done
