#!/bin/bash
# A database that survives only a clean stop. It acknowledges five rows a second, and stores them when it is asked to end.
set -eu

rows=()
stopping=
trap stopping=yes TERM
exec 3<> <(:)
until [ -n "$stopping" ]; do
    rows+=("$INVOCATION_ID ${#rows[@]}")
    echo "${rows[-1]}" >>"/srv/shared/$1.acknowledged"
    read -r -t 0.2 -u 3 || :
done
read -r -t 2 -u 3 || :
printf '%s\n' "${rows[@]}" >>"/srv/shared/$1.stored"
