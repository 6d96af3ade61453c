#!/bin/sh
# Takes the place of the package's java, and runs it with the launcher's options on an emulated kvm64 CPU, which has neither AVX nor
# SSE4 nor AES instructions. Each JVM leaves its arguments, its log and any crash report in /dev/shm, where sandboxed services
# can write, too.
record=/dev/shm/jvms/$$
echo "$*" >"$record.arguments"
# The launcher turns logging off, so the options for these files go after its own, before the module path.
for word; do
    shift
    [ "$word" != -p ] || set -- "$@" "-Xlog:os+cpu,aot:file=$record.log" "-XX:ErrorFile=$record.crash"
    set -- "$@" "$word"
done
exec /media/qemu/ld-linux-x86-64.so.2 --library-path /media/qemu /media/qemu/qemu-x86_64 -cpu kvm64 \
    /usr/lib/quorate/runtime/bin/java.real "$@"
