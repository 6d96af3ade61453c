#!/bin/sh
# Installs corosync, Pacemaker and diskless SBD on a test machine. Nothing starts, now or at a boot, because SysRq must be masked first.
set -eu

printf '#!/bin/sh\nexit 101\n' >/usr/sbin/policy-rc.d
cat >/usr/sbin/sysrq-is-masked <<'END'
#!/bin/bash
for file in /proc/sysrq-trigger /proc/sys/kernel/sysrq; do
    [ ! -e $file ] || [ $file -ef /dev/null ] || { echo "$file is not masked" >&2; exit 1; }
done
END
chmod +x /usr/sbin/policy-rc.d /usr/sbin/sysrq-is-masked
mkdir -p /etc/systemd/system/sbd.service.d
printf '[Service]\nExecStartPre=/usr/sbin/sysrq-is-masked\n' >/etc/systemd/system/sbd.service.d/sysrq.conf

apt-get install -y sbd corosync pacemaker pacemaker-cli-utils
cp /media/corosync.conf /etc/corosync
# SBD must stay in the machine's control group.
printf 'SBD_WATCHDOG_TIMEOUT=5\nSBD_MOVE_TO_ROOT_CGROUP=no\n' >>/etc/default/sbd
systemctl disable corosync pacemaker
systemctl enable sbd
