package org.quorate.ha.config;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * A drive, mount point, device or hook script in the configuration file of a guest.
 *
 * @param key such as {@code scsi0} or {@code rootfs}
 * @param source {@code STORAGE:NAME}, a path of the host, {@code cdrom} for the host's drive, or {@code none}
 */
public record GuestVolume(String key, String source, Map<String, String> options) {
    private static final String DISK_KEY = "(?:ide|sata|scsi|virtio|efidisk|tpmstate|mp)\\d+|rootfs";
    private static final Pattern LINE = Pattern.compile("(?m)^(" + DISK_KEY + "|dev\\d+|hookscript):(.+)");

    /** Returns the volumes that a guest with this file has now. The sections of snapshots and of pending changes follow those. */
    public static List<GuestVolume> current(String file) {
        return all(file.split("(?m)^\\[", 2)[0]);
    }

    /** Returns also the volumes that a restart or a rollback would attach. */
    public static List<GuestVolume> all(String file) {
        return LINE.matcher(file)
                .results()
                .map(line -> parse(line.group(1), line.group(2)))
                .toList();
    }

    /** Parses {@code SOURCE,KEY=VALUE,...}, in which the source may stand anywhere, and may have a key too. */
    public static GuestVolume parse(String key, String value) {
        Map<String, String> options = new HashMap<>();
        String source = "";
        for (String option : value.split(",")) {
            String[] pair = option.strip().split("=", 2);
            if (pair.length == 1 || pair[0].matches("file|volume|path")) {
                source = pair[pair.length - 1];
            } else {
                options.put(pair[0], pair[1]);
            }
        }
        return new GuestVolume(key, source, options);
    }

    /**
     * Returns whether storage of this type in storage.cfg is local unless it has the flag {@code shared}. Any other type may be shared
     * without the flag, because plug-ins declare that themselves.
     */
    public static boolean isLocalByDefault(String storageType) {
        return storageType.matches("dir|btrfs|lvm|lvmthin|zfspool");
    }

    /** Returns an option, or an empty string. */
    public String option(String name) {
        return options.getOrDefault(name, "");
    }

    /** Returns whether this is a drive or a mount point, and has something in it. */
    public boolean isDisk() {
        return key.matches(DISK_KEY) && (isPath() || !storage().isEmpty());
    }

    public boolean isPath() {
        return source.startsWith("/");
    }

    /** Returns the id of its storage, or an empty string if it is on none. */
    public String storage() {
        return isPath() ? "" : source.substring(0, Math.max(0, source.indexOf(':')));
    }

    /** Returns its name in its storage, such as {@code iso/debian.iso}. */
    public String name() {
        return source.substring(source.indexOf(':') + 1);
    }

    /** Returns whether QEMU opens it. The kernel mounts the volumes of a container, and swtpm keeps the state of a TPM. */
    public boolean isOpenedByQemu() {
        return key.matches("(ide|sata|scsi|virtio|efidisk)\\d+");
    }
}
