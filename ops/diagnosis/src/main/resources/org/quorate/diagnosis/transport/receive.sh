# shellcheck shell=bash
# Receives the doctor on another node, and runs its probes. RuntimeTransfer sends this script to a bash in a mount
# namespace of its own, so the kernel frees the files when the last process exits, however that happens.
#
# Each line of the input is empty (a heartbeat), the size of a chunk of the archive that follows, or "end". Every read
# has a timeout, because sshd may not notice a lost connection for hours.
set -euo pipefail
export LC_ALL=C PATH=/usr/sbin:/usr/bin:/sbin:/bin
ulimit -c 0
# If memory runs out nevertheless, the kernel must kill the doctor and not a guest.
echo 1000 >/proc/self/oom_score_adj

# The mount hides a directory, so it must be one that no probe examines.
for home in /usr/src /usr/games /usr/include; do
    [ ! -d "$home" ] || break
done
mount --no-mtab -t tmpfs -o size=128m,mode=700,nosuid,nodev quorate-doctor "$home"
# A login script may have printed an unfinished line.
printf '\nquorate-doctor> %s %s\n' "$(uname -m)" "$(sed -n 's/^MemAvailable: *\([0-9]*\) kB/\1/p' /proc/meminfo)"

receive() {
    while read -r -t 30 size; do
        case $size in
        '') ;;
        end) return 0 ;;
        *)
            timeout 30 head -c "$size"
            echo 'quorate-doctor> received' >&3
            ;;
        esac
    done
    return 1
}

{ receive | tar -xzm --no-same-owner -C "$home" -f -; } 3>&1
exec "$home/quorate-doctor" --serve-probes
