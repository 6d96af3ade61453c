# shellcheck shell=bash
# Sourced by check: installs the Debian packages that the tests need.

packages=(
    corosync libcpg-dev libcmap-dev libcfg-dev libquorum-dev libvotequorum-dev libsam-dev corosync-notifyd corosync-qdevice corosync-qnetd
    iproute2 nftables tcpdump gcc libc6-dev fuse3 libfuse3-3 vim git rsync rrdcached rrdtool debootstrap systemd-container openssh-client
    dbus-daemon dbus-bin prometheus chromium chromium-driver curl qemu-user shellcheck lintian spin
)
# Only the long tests boot a guest in qemu.
[ -z "${soak:-}" ] || packages+=(qemu-system-x86 busybox-static cpio)

is_privileged() {
    [ "$(id -u)" -eq 0 ]
}

missing_packages() {
    local package
    for package in "${packages[@]}"; do
        [ "$(dpkg-query -W -f '${db:Status-Abbrev}' "$package" 2>/dev/null)" = "ii " ] || echo "$package"
    done
}

# Installs packages. It waits for dpkg's lock, because a machine that has just booted often installs its updates.
apt_install() {
    DEBIAN_FRONTEND=noninteractive apt-get -o DPkg::Lock::Timeout=600 install -y --no-install-recommends "$@"
}

# Installs the packages that are missing. It fails if apt does, because the tests would then skip themselves and prove nothing.
install_packages() {
    local missing
    if ! command -v apt-get >/dev/null; then
        echo "This machine has no apt. Tests skip themselves if they lack one of these packages: ${packages[*]}"
        return
    fi
    mapfile -t missing < <(missing_packages)
    # The first attempt avoids 'apt-get update' if the package lists are already present.
    [ ${#missing[@]} -eq 0 ] || apt_install "${missing[@]}" || { apt-get update && apt_install "${missing[@]}"; }
}
