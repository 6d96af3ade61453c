package org.quorate.pmxcfs.fuse;

import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.quorate.clusterfs.tree.Entry;
import org.quorate.clusterfs.tree.FileName;
import org.quorate.clusterfs.tree.TreeWatcher;

/**
 * All nodes that the kernel knows. The kernel forgets them when it needs the memory. Except for {@link #get}, the table
 * belongs to the owner thread.
 */
final class FuseNodeTable implements TreeWatcher {
    private static final long ROOT = 1;

    private record Place(long parent, FileName name) {}

    private final FuseReplies fuseReplies;
    private final Map<Long, FuseNode> byId = new ConcurrentHashMap<>();
    private final Map<Place, FuseNode> byPlace = new HashMap<>();
    private final Map<Long, FuseNode> byInode = new HashMap<>();
    private long lastId = ROOT;
    private boolean isStopped;

    FuseNodeTable(FuseReplies fuseReplies) {
        this.fuseReplies = fuseReplies;
        byId.put(ROOT, new FuseNode(ROOT, null, FileName.of(""), true, false, fuseReplies));
    }

    FuseNode get(long id) {
        FuseNode node = byId.get(id);
        if (node == null) {
            throw new IllegalStateException("the kernel asks for node " + id + ", which it has forgotten");
        }
        return node;
    }

    @Nullable
    FuseNode at(FuseNode parent, FileName name) {
        return byPlace.get(new Place(parent.id, name));
    }

    /** Returns the node for a name that is about to be reported to the kernel. */
    FuseNode lookUp(FuseNode parent, FileName name, boolean isDirectory, boolean isGenerated) {
        FuseNode node = at(parent, name);
        if (node == null || node.isDirectory != isDirectory) {
            removed(node);
            node = new FuseNode(++lastId, parent, name, isDirectory, isGenerated, fuseReplies);
            byId.put(node.id, node);
            byPlace.put(new Place(parent.id, name), node);
        }
        node.lookups++;
        return node;
    }

    void forget(long id, long lookups) {
        FuseNode node = byId.get(id);
        if (node != null && id != ROOT) {
            node.lookups -= lookups;
            if (node.lookups <= 0) {
                removed(node);
                show(node, null);
                byId.remove(id);
            }
        }
    }

    /** Frees a node's name for another node. */
    void removed(@Nullable FuseNode node) {
        if (node != null) {
            leavePlace(node);
            node.isGone = true;
        }
    }

    private void leavePlace(FuseNode node) {
        if (node.parent != null) {
            byPlace.remove(new Place(node.parent.id, node.name), node);
        }
    }

    /** Moves a node, replacing the node that had the new name. */
    void moved(FuseNode node, FuseNode parent, FileName name) {
        leavePlace(node);
        removed(at(parent, name));
        node.parent = parent;
        node.name = name;
        byPlace.put(new Place(parent.id, name), node);
    }

    /** Records which entry the kernel sees under this node. */
    void show(FuseNode node, @Nullable Entry entry) {
        if (node.shown != null) {
            byInode.remove(node.shown.inode(), node);
        }
        node.shown = entry;
        node.shownAttributes = null;
        if (entry != null) {
            byInode.put(entry.inode(), node);
        }
    }

    @Override
    public void changing(Entry entry) {
        FuseNode node = byInode.get(entry.inode());
        if (node != null) {
            invalidate(node);
        }
    }

    @Override
    public void changingAll() {
        byId.values().forEach(this::invalidate);
    }

    /** Stops all invalidations, and returns when none is in progress. Any thread may call it. */
    synchronized void stopInvalidating() {
        isStopped = true;
    }

    private synchronized void invalidate(FuseNode node) {
        if (!isStopped) {
            node.copy.invalidate();
        }
        if (node.last != null && node.shown != null) {
            node.last = node.shown;
        }
        show(node, null);
    }
}
