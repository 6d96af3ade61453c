package org.quorate.management.ha;

import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import org.quorate.ha.ServiceIds;
import org.quorate.ha.store.PveStore;
import org.quorate.management.conf.SectionConfig;

/**
 * A writable disk of a guest on a storage that other nodes can write to.
 *
 * @param storage the id and the type, such as {@code ceph (rbd)}
 */
record GuestDisk(String storage, Client client) {
    /** What sends the writes to the storage. */
    enum Client {
        /** QEMU has a client of its own, which dies with it. */
        QEMU,
        KERNEL,
        FUSE
    }

    /** Any other type in storage.cfg may be shared without the flag {@code shared}, because plug-ins declare that themselves. */
    private static final Set<String> LOCAL_TYPES = Set.of("dir", "btrfs", "lvm", "lvmthin", "zfspool");

    /** A line of a guest's file for a writable disk, with its key and the id of its storage. */
    private static final Pattern DISK = Pattern.compile(
            "^(rootfs|(?:efidisk|ide|mp|sata|scsi|tpmstate|virtio)\\d+):(?!.*media=cdrom) *(?:file=|volume=)?([\\w.-]+):",
            Pattern.MULTILINE);

    /** Reads the configuration of a guest, wherever it is. Other services have none. */
    static List<GuestDisk> sharedOf(String sid, HaFiles files, HaHost host) {
        String home = files.members.guestHomes().get(sid);
        if (home == null) {
            return List.of();
        }
        List<SectionConfig> shared = SectionConfig.parse(
                        host.files().read("storage.cfg").orElse(""))
                .stream()
                .filter(storage -> !LOCAL_TYPES.contains(storage.type())
                        || storage.text("shared").equals("1"))
                .toList();
        return DISK.matcher(host.files().read(PveStore.guestPath(sid, home)).orElse(""))
                .results()
                .flatMap(disk -> shared.stream()
                        .filter(storage -> storage.id().equals(disk.group(2)))
                        .map(storage -> new GuestDisk(
                                storage.id() + " (" + storage.type() + ")",
                                clientOf(
                                        storage,
                                        ServiceIds.migratesLive(sid)
                                                && !disk.group(1).startsWith("tpmstate")))))
                .distinct()
                .toList();
    }

    /** The type {@code zfs} is ZFS over iSCSI. */
    private static Client clientOf(SectionConfig storage, boolean isOpenedByQemu) {
        if (storage.text("fuse").equals("1")) {
            return Client.FUSE;
        }
        return isOpenedByQemu
                        && storage.type().matches("rbd|iscsidirect|zfs")
                        && !storage.text("krbd").equals("1")
                ? Client.QEMU
                : Client.KERNEL;
    }
}
