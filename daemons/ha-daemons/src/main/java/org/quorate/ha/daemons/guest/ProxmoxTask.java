package org.quorate.ha.daemons.guest;

import java.util.Set;
import java.util.regex.Pattern;

/**
 * What a task of Proxmox VE works on. A task may act on every guest unless it is known not to.
 *
 * @param type such as {@code vzdump}; empty if it is unknown
 * @param subject usually the id of a guest; empty for a backup of several guests
 */
record ProxmoxTask(String type, String subject) {
    /**
     * Consoles, stops, requests to the HA manager, bulk actions that fork a task for each guest, and work on the node itself or its
     * storage, whose death could leave half a pool. The subject of such a task may be a number, such as that of an OSD.
     */
    private static final Pattern HARMLESS = Pattern.compile("(vnc|spice|term)(proxy|shell)|(qm|vz)(stop|shutdown)"
            + "|ha(start|stop|migrate)|(start|stop|migrate|suspend)all|bulk-[\\w-]+"
            + "|ceph[\\w-]+|diskinit|wipedisk|(dir|lvm|lvmthin|zfs)(create|remove)|prunebackups|pbs-download|ociregistrypull"
            + "|aptupdate|download|imgcopy|srv(start|stop|restart|reload)|reloadnetworkall|acme\\w+|auth-realm-sync");

    /** Parses {@code UPID:NODE:PID:PSTART:TIME:TYPE:ID:USER:}, which may be truncated in the name of a process. */
    static ProxmoxTask parse(String upid) {
        String[] fields = upid.split(":", -1);
        return new ProxmoxTask(fields.length > 6 ? fields[5] : "", fields.length > 7 ? fields[6] : "");
    }

    /** Returns whether the task may start one of these guests, or write to its volumes. */
    boolean mayActOn(Set<String> ids) {
        // A clone is named after its source only.
        return !HARMLESS.matcher(type).matches() && (ids.contains(subject) || !subject.matches("[0-9]+") || isClone());
    }

    /** Returns whether the task may have set this kind of lock in the guest's file. */
    boolean mayHold(String id, String lock) {
        if (type.equals("vzdump") && !lock.equals("backup") && !subject.equals(id)) {
            // The backup of a container takes a snapshot.
            return mayActOn(Set.of(id)) && lock.startsWith("snapshot");
        }
        return isClone() ? subject.equals(id) || lock.equals("clone") : mayActOn(Set.of(id));
    }

    private boolean isClone() {
        return type.endsWith("clone");
    }
}
