# shellcheck shell=sh
# Sourced by the scripts that make the initramfs of a guest for qemu. They add their own files below $root.

# Begins the initramfs $1 with busybox, and with the modules of the kernel directory $2.
begin_initramfs() {
    output=$1 root=$1.root
    trap 'rm -rf "$root"' EXIT
    mkdir -p "$root/bin" "$root/dev" "$root/proc" "$root/sys" "$root/run" "$root/tmp" "$root/var"
    ln -s ../run "$root/var/run"
    cp -R "$2/modules" "$root"
    cp "$(command -v busybox)" "$root/bin"
    add_applets sh cat grep insmod kill mkdir mount poweroff readlink sleep
}

add_applets() {
    for applet; do
        ln -s busybox "$root/bin/$applet"
    done
}

# Adds the shared libraries of this machine that the given programs need. The Java runtime finds its own by itself.
add_libraries_of() {
    LD_LIBRARY_PATH=$root/usr/lib/quorate/runtime/lib/server ldd "$@" |
        sed -n 's|^\t\([^/]* => \)\{0,1\}\(/[^ ]*\) .*|\2|p' | grep -vF "$root" | sort -u | xargs cp --parents -L -t "$root"
}

# Adds the launcher, the jars and the Java runtime of the package $1. Further arguments are for tar, to add or exclude files.
add_quorate() {
    package=$1 runtime=$root/usr/lib/quorate/runtime
    shift
    dpkg-deb --fsys-tarfile "$package" | tar -x -C "$root" "$@" ./usr/lib/quorate ./usr/bin/quorate
    add_libraries_of "$runtime/bin/java" "$runtime/lib/server/libjvm.so" \
        "$runtime/lib/libjava.so" "$runtime/lib/libnio.so" "$runtime/lib/libzip.so" "$runtime/lib/libsyslookup.so"
}

finish_initramfs() {
    (cd "$root" && find . | cpio --quiet -o -H newc) >"$output"
}
