package org.quorate.management.ha;

import java.util.List;
import org.quorate.ha.config.GuestVolume;
import org.quorate.ha.store.PveStore;
import org.quorate.management.conf.SectionConfig;

/**
 * A disk or an ISO image of a guest on a storage that other nodes can write to.
 *
 * @param storage the id and the type, such as {@code ceph (rbd)}
 */
record GuestDisk(String storage, Client client, boolean isWritable) {
    /** What sends the requests to the storage. */
    enum Client {
        /** QEMU has a client of its own, which dies with it. */
        QEMU,
        KERNEL,
        FUSE
    }

    /** Reads the configuration of a guest, wherever it is. Other services have none. */
    static List<GuestDisk> sharedOf(String sid, HaFiles files, HaHost host) {
        String home = files.members.guestHomes().get(sid);
        if (home == null) {
            return List.of();
        }
        List<SectionConfig> shared = SectionConfig.parse(
                        host.files().read("storage.cfg").orElse(""))
                .stream()
                .filter(storage -> !GuestVolume.isLocalByDefault(storage.type()) || storage.isOn("shared"))
                .toList();
        return GuestVolume.all(host.files().read(PveStore.guestPath(sid, home)).orElse("")).stream()
                .filter(GuestVolume::isDisk)
                .flatMap(disk -> shared.stream()
                        .filter(storage -> storage.id().equals(disk.storage()))
                        .map(storage -> new GuestDisk(
                                storage.id() + " (" + storage.type() + ")",
                                clientOf(storage, disk.isOpenedByQemu()),
                                !disk.option("media").equals("cdrom"))))
                .distinct()
                .toList();
    }

    /** The type {@code zfs} is ZFS over iSCSI. */
    private static Client clientOf(SectionConfig storage, boolean isOpenedByQemu) {
        if (storage.isOn("fuse")) {
            return Client.FUSE;
        }
        return isOpenedByQemu && storage.type().matches("rbd|iscsidirect|zfs") && !storage.isOn("krbd")
                ? Client.QEMU
                : Client.KERNEL;
    }
}
