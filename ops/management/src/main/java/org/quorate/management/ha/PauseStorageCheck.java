package org.quorate.management.ha;

import java.io.IOException;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.quorate.ha.HaException;
import org.quorate.ha.OnIsolation;
import org.quorate.ha.config.ServiceOptions;
import org.quorate.ha.store.PveStore;
import org.quorate.management.ValidatedParameters;
import org.quorate.management.conf.SectionConfig;

/** Refuses {@code on-isolation freeze} for a service on shared storage, to which the kernel could write after a takeover. */
record PauseStorageCheck(HaFiles files, HaHost host) {
    static final String OVERRIDE = "storage-is-fenced";

    /** The types in storage.cfg that are shared without the flag {@code shared}. {@code zfs} is ZFS over iSCSI. */
    private static final Set<String> SHARED_TYPES =
            Set.of("cephfs", "cifs", "drbd", "glusterfs", "iscsi", "iscsidirect", "nfs", "rbd", "zfs");

    /** A line of a guest's file for a writable disk, with the id of its storage. */
    private static final Pattern DISK = Pattern.compile(
            "^(?:rootfs|(?:efidisk|ide|mp|sata|scsi|tpmstate|virtio)\\d+):(?!.*media=cdrom) *(?:file=|volume=)?([\\w.-]+):",
            Pattern.MULTILINE);

    void check(String sid, ValidatedParameters parameters) {
        if (!parameters.text(ServiceOptions.ON_ISOLATION).strip().equals(OnIsolation.FREEZE.word())
                || parameters.isOn(OVERRIDE)) {
            return;
        }
        configured(sid).or(() -> openHere(sid)).ifPresent(storage -> {
            throw new HaException(
                    "'" + sid + "' cannot have on-isolation freeze, because it uses the shared storage " + storage
                            + ", where its cached writes could arrive after a takeover. Use on-isolation auto, or pass --"
                            + OVERRIDE
                            + " if the storage rejects the writes of a former instance");
        });
    }

    private Optional<String> configured(String sid) {
        String home = files.members.guestHomes().get(sid);
        if (home == null) {
            return Optional.empty();
        }
        Set<String> used = DISK.matcher(
                        host.files().read(PveStore.guestPath(sid, home)).orElse(""))
                .results()
                .map(disk -> disk.group(1))
                .collect(Collectors.toSet());
        return SectionConfig.parse(host.files().read("storage.cfg").orElse("")).stream()
                .filter(storage -> used.contains(storage.id()))
                .filter(storage -> SHARED_TYPES.contains(storage.type())
                        || storage.text("shared").equals("1"))
                .map(storage -> storage.id() + " (" + storage.type() + ")")
                .findFirst();
    }

    private Optional<String> openHere(String sid) {
        try {
            return host.agents().sharedStorageOf(sid);
        } catch (IOException e) {
            throw new HaException("cannot find out whether '" + sid + "' uses shared storage - " + e, e);
        }
    }
}
