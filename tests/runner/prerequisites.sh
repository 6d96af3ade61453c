# shellcheck shell=bash disable=SC2154 # check and its parts share their variables
# Sourced by check: provides the Debian packages and the machine images that the selected tests need.

# A test needs the packages of a line if the regular expression matches its source, or a source that it uses.
PACKAGES_BY_USE='
class.SystemTestPrerequisites corosync iproute2 nftables tcpdump gcc procps
enum.CProgram                 gcc libc6-dev libcpg-dev libcmap-dev libcfg-dev libquorum-dev libvotequorum-dev libsam-dev
class.QdeviceTestProcess      corosync-qdevice corosync-qnetd
class.NotifydTest             corosync-notifyd
class.QuorateToolsCompat      corosync-notifyd dbus-daemon dbus-bin
class.MachinePool             debootstrap systemd-container openssh-client iproute2
class.AnsibleController       ansible-core python3
class.Browser\b               chromium chromium-driver curl
class.(Test)?NetworkNamespace iproute2
class.MonitoringPluginTest    nagios-nrpe-server nagios-nrpe-plugin
class.DiskWearTest            python3
class.Promtool                prometheus
class.TrustProbeTest          openssh-client
class.EverydayProgramsTest    vim git rsync perl python3
class.RrdFileWriterTest       rrdcached rrdtool
class.FaultyDisksTest         e2fsprogs
Builder\("kill"               procps
class.(BrokenNode|CertificateIssuer)Test openssl
FuseMount\.obstacle           fuse3
/usr/bin/certutil             libnss3-tools
"qemu-x86_64"                 qemu-user
"qemu-system-x86_64"          qemu-system-x86 busybox-static cpio
class.StorageRig              e2fsprogs
class.Gfs2InQemuTest          corosync
/usr/bin/qemu-io              qemu-utils
"shellcheck"                  shellcheck
"lintian"                     lintian
"apt-extracttemplates"        apt-utils
"jq"                          jq unzip
"gpg"|make-signed-repository  gpg gpg-agent gpgv
"spin"                        spin gcc libc6-dev
'

# The sources that the selected tests consist of.
test_sources=()

is_privileged() {
    [ "$(id -u)" -eq 0 ]
}

tests_use() {
    grep -qE "$1" /dev/null "${test_sources[@]}"
}

missing_test_packages() {
    local use packages package
    while read -r use packages; do
        if [ -n "$use" ] && tests_use "$use"; then
            for package in $packages; do
                dpkg-query -W -f '${db:Status-Status}\n' "$package" 2>/dev/null | grep -qx installed || echo "$package"
            done
        fi
    done <<<"$PACKAGES_BY_USE" | sort -u
}

# Installs what the build and the selected tests lack. As root, it fails if apt does, because the tests would skip themselves.
provide_packages() {
    local needed for_tests consent=ask
    read -rd '' -a test_sources <<<"$(selected_sources | with_used_sources)"
    read -rd '' -a needed <<<"$(missing_build_packages)"
    read -rd '' -a for_tests <<<"$(missing_test_packages)"
    if is_privileged && command -v apt-get >/dev/null; then
        consent=yes
        needed+=("${for_tests[@]}")
    elif [ ${#for_tests[@]} -gt 0 ]; then
        echo "check: some tests skip themselves without these Debian packages, which only root installs: ${for_tests[*]}"
    fi
    if [ ${#needed[@]} -gt 0 ] && ! install_packages "$consent" "${needed[@]}"; then
        jdk_require
        exit 1
    fi
    jdk_require || exit 1
}

make_cached() {
    say "images: $*"
    env --default-signal=INT "tests/system/src/main/sh/$1" "${@:2}" </dev/null >>"$logs/images.log" 2>&1
}

# Builds the images and old packages that are not in the cache yet. A test would do so too, but would starve the tests beside it.
provide_images() {
    local commit
    ! tests_use 'MachinePool\.plainImage' || make_cached make-image || return
    ! tests_use '"trixie"' || make_cached make-image trixie || return
    ! tests_use 'MachinePool\.serviceImage' || make_cached make-service-image || return
    ! tests_use 'MachinePool\.workloadImage' || make_cached make-workload-image || return
    ! tests_use 'MachinePool\.dataImage' || make_cached make-data-image || return
    ! tests_use 'MachinePool\.cephImage' || make_cached make-ceph-image || return
    ! tests_use 'MachinePool\.upsImage' || make_cached make-ups-image || return
    ! tests_use 'MachinePool\.arm64Image' || make_cached make-arm64-image || return
    ! tests_use sh/make-mail-image || make_cached make-mail-image || return
    ! tests_use sh/make-guest-kernel || make_cached make-guest-kernel || return
    ! tests_use sh/make-storage-disk || make_cached make-storage-disk || return
    ! tests_use sh/make-zfs-modules ||
        make_cached make-zfs-modules "$(ls "$(tests/system/src/main/sh/make-storage-image)/usr/lib/modules")" || return
    sed -n 's/.* OLD_RELEASE = "\(.*\)";/\1/p' /dev/null "${test_sources[@]}" | while read -r commit; do
        make_cached make-old-package "$commit" || return
    done
}
