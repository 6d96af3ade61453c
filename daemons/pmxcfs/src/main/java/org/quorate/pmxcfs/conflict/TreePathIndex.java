package org.quorate.pmxcfs.conflict;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.quorate.clusterfs.tree.Entry;
import org.quorate.clusterfs.tree.GuestConfigPath;
import org.quorate.clusterfs.tree.TreePath;

/** The entries of a tree by path, inode and VMID. Paths have no leading slash, and the root has no path. */
final class TreePathIndex {
    private final Entry root;
    private final Map<Long, Entry> byInode = new HashMap<>();
    private final Map<String, Entry> byPath = new HashMap<>();
    private final Map<Long, String> guests = new HashMap<>();

    /**
     * Indexes a tree.
     *
     * @param entries all entries of the tree, the root first
     */
    TreePathIndex(List<Entry> entries) {
        root = entries.getFirst();
        List<Entry> belowRoot = entries.subList(1, entries.size());
        belowRoot.forEach(entry -> byInode.put(entry.inode(), entry));
        for (Entry entry : belowRoot) {
            String path = pathOf(entry).toString();
            byPath.put(path, entry);
            Long vmid = vmid(path);
            if (vmid != null && !entry.isDirectory()) {
                guests.put(vmid, path);
            }
        }
    }

    private TreePath pathOf(Entry entry) {
        TreePath directory = entry.parent() == Entry.ROOT_INODE
                ? TreePath.ROOT
                : pathOf(Objects.requireNonNull(byInode.get(entry.parent())));
        return directory.resolve(entry.name());
    }

    /** Returns the VMID if a file at this path is a guest's configuration, else null. */
    static @Nullable Long vmid(String path) {
        GuestConfigPath guest = GuestConfigPath.of(TreePath.of(path));
        return guest == null ? null : guest.vmid();
    }

    /** Returns the directories above a path, outermost first, without the root. */
    static List<String> ancestors(String path) {
        List<String> ancestors = new ArrayList<>();
        for (int slash = path.indexOf('/'); slash >= 0; slash = path.indexOf('/', slash + 1)) {
            ancestors.add(path.substring(0, slash));
        }
        return ancestors;
    }

    Entry root() {
        return root;
    }

    Set<String> paths() {
        return byPath.keySet();
    }

    Collection<Entry> entries() {
        return byInode.values();
    }

    @Nullable
    Entry at(String path) {
        return byPath.get(path);
    }

    @Nullable
    Entry byInode(long inode) {
        return byInode.get(inode);
    }

    /** Returns the other path at which this tree has the guest whose configuration {@code path} would be, or null. */
    @Nullable
    String sameGuestElsewhere(String path) {
        Long vmid = vmid(path);
        String own = vmid == null ? null : guests.get(vmid);
        return path.equals(own) ? null : own;
    }
}
