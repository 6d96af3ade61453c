#!/bin/bash
# A client of a database on this machine. It uses the local socket, so it also reaches a server whose node is cut off.
#   database.sh NAME write   inserts rows for ever, and appends the key of each acknowledged one to /srv/shared/NAME.acknowledged
#   database.sh NAME read    prints the keys of all rows
set -u

postgresql() {
    setpriv --reuid postgres /usr/lib/postgresql/15/bin/psql -XqAt -v ON_ERROR_STOP=1 -p "$1"
}

client() {
    case $1 in
    postgresql) postgresql 5432 ;;
    pgsql) postgresql 5433 ;;
    mariadb) mariadb --batch --unbuffered --skip-column-names --skip-reconnect --connect-timeout 2 mysql ;;
    esac
}

statements() {
    echo 'create table if not exists written (id bigint);'
    while key=${EPOCHREALTIME/./} && printf 'insert into written values (%s);\nselect %s;\n' "$key" "$key"; do
        sleep 0.3
    done
}

if [ "$2" = read ]; then
    echo 'select id from written;' | client "$1"
else
    while sleep 1; do
        statements | client "$1" >>"/srv/shared/$1.acknowledged"
    done 2>/dev/null
fi
