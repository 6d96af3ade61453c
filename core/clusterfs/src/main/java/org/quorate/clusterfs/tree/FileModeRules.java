package org.quorate.clusterfs.tree;

import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Computes the modes that the mount shows. Modes are not stored; they follow from the path and from quorum (spec 60
 * §6.3, §6.4).
 */
public final class FileModeRules {
    private static final Pattern OPENVZ_SCRIPT =
            Pattern.compile("(?:vps|[0-9]+)\\.(?:mount|umount|start|stop|premount|postumount)");
    private static final int READABLE = 0555;
    private static final int OWNER_ONLY = 0700;
    private static final int UNCHANGED = -1;

    private FileModeRules() {}

    /** Returns the mode of the mount's root directory, which does not depend on quorum. */
    public static int mountRootMode() {
        return 0777 & 0755;
    }

    /** Returns the permission bits of an entry. */
    public static int mode(TreePath path, EntryType type, boolean quorate) {
        boolean isWritable = quorate && !path.equals(ClusterId.PATH);
        return switch (type) {
            case DIRECTORY -> masked(path, isWritable ? 0777 : READABLE, 0755);
            case FILE -> {
                int script = OPENVZ_SCRIPT.matcher(path.base().raw()).matches() ? 0100 : 0;
                yield masked(path, (isWritable ? 0666 : 0444) | script, 0750);
            }
        };
    }

    /**
     * Returns the mode of the top-level symbolic links. Clients use the owner's write bit to see whether the node is
     * quorate.
     */
    public static int linkMode(boolean quorate) {
        return (quorate ? 0777 : READABLE) & 0755;
    }

    private static int masked(TreePath path, int mode, int mask) {
        return mode & (path.isPrivate() ? OWNER_ONLY : mask);
    }

    /**
     * Returns the result of chmod(2). Only the mode that a writable file at that path already has is accepted, and
     * nothing changes.
     *
     * @param mode the requested mode, with all bits of 07777
     * @return EPERM, or null on success
     */
    public static @Nullable Errno chmod(TreePath path, int mode) {
        return mode == (path.isPrivate() ? 0600 : 0640) ? null : Errno.EPERM;
    }

    /**
     * Returns the result of chown(2). Only the owner and group that all entries already have are accepted.
     *
     * @param uid -1 to leave it unchanged
     * @param gid -1 to leave it unchanged
     * @param groupOfTheMount the gid that all entries show
     * @return EPERM, or null on success
     */
    public static @Nullable Errno chown(int uid, int gid, int groupOfTheMount) {
        boolean accepted = (uid == UNCHANGED || uid == 0) && (gid == UNCHANGED || gid == groupOfTheMount);
        return accepted ? null : Errno.EPERM;
    }
}
