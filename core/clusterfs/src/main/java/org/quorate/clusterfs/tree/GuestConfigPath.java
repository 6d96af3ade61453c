package org.quorate.clusterfs.tree;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The parsed path of a guest's configuration file: {@code nodes/NODE/SUB/VMID.conf} (spec 60 §2.5). */
public record GuestConfigPath(long vmid, String node, GuestType type) {
    private static final String NODE = "[a-zA-Z0-9](?:[a-zA-Z0-9-]*[a-zA-Z0-9])?";
    private static final Pattern PATH =
            Pattern.compile("nodes/(" + NODE + ")/(qemu-server|openvz|lxc)/([1-9][0-9]{0,9})\\.conf");
    private static final long LARGEST_VMID = 0xFFFF_FFFFL;

    /** Returns whether a node of this name can have guests. */
    public static boolean isValidNode(String name) {
        return name.matches(NODE);
    }

    /** Parses a path. Returns null if it is not that of a guest's configuration. */
    public static @Nullable GuestConfigPath of(TreePath path) {
        if (!path.raw().endsWith(".conf")) {
            return null;
        }
        Matcher matcher = PATH.matcher(path.raw());
        if (!matcher.matches()) {
            return null;
        }
        long vmid = Long.parseLong(matcher.group(3));
        GuestType type = GuestType.ofDirectory(matcher.group(2));
        return type == null || vmid > LARGEST_VMID ? null : new GuestConfigPath(vmid, matcher.group(1), type);
    }
}
