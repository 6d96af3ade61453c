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
final class KernelNodes implements TreeWatcher {
    private static final long ROOT = 1;

    private record Place(long parent, FileName name) {}

    private final Answers answers;
    private final Map<Long, KernelNode> byId = new ConcurrentHashMap<>();
    private final Map<Place, KernelNode> byPlace = new HashMap<>();
    private final Map<Long, KernelNode> byInode = new HashMap<>();
    private long lastId = ROOT;
    private boolean isStopped;

    KernelNodes(Answers answers) {
        this.answers = answers;
        byId.put(ROOT, new KernelNode(ROOT, null, FileName.of(""), true, false, answers));
    }

    KernelNode get(long id) {
        KernelNode node = byId.get(id);
        if (node == null) {
            throw new IllegalStateException("the kernel asks for node " + id + ", which it has forgotten");
        }
        return node;
    }

    @Nullable
    KernelNode at(KernelNode parent, FileName name) {
        return byPlace.get(new Place(parent.id, name));
    }

    /** Returns the node for a name that is about to be reported to the kernel. */
    KernelNode lookUp(KernelNode parent, FileName name, boolean isDirectory, boolean isGenerated) {
        KernelNode node = at(parent, name);
        if (node == null || node.isDirectory != isDirectory) {
            removed(node);
            node = new KernelNode(++lastId, parent, name, isDirectory, isGenerated, answers);
            byId.put(node.id, node);
            byPlace.put(new Place(parent.id, name), node);
        }
        node.lookups++;
        return node;
    }

    void forget(long id, long lookups) {
        KernelNode node = byId.get(id);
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
    void removed(@Nullable KernelNode node) {
        if (node != null) {
            leavePlace(node);
            node.isGone = true;
        }
    }

    private void leavePlace(KernelNode node) {
        if (node.parent != null) {
            byPlace.remove(new Place(node.parent.id, node.name), node);
        }
    }

    /** Moves a node, replacing the node that had the new name. */
    void moved(KernelNode node, KernelNode parent, FileName name) {
        leavePlace(node);
        removed(at(parent, name));
        node.parent = parent;
        node.name = name;
        byPlace.put(new Place(parent.id, name), node);
    }

    /** Records which entry the kernel sees under this node. */
    void show(KernelNode node, @Nullable Entry entry) {
        if (node.shown != null) {
            byInode.remove(node.shown.inode(), node);
        }
        node.shown = entry;
        if (entry != null) {
            byInode.put(entry.inode(), node);
        }
    }

    @Override
    public void changing(Entry entry) {
        KernelNode node = byInode.get(entry.inode());
        if (node != null) {
            recall(node);
        }
    }

    @Override
    public void changingAll() {
        byId.values().forEach(this::recall);
    }

    /** Stops all invalidations, and returns when none is in progress. Any thread may call it. */
    synchronized void stopRecalling() {
        isStopped = true;
    }

    private synchronized void recall(KernelNode node) {
        if (isStopped) {
            return;
        }
        node.copy.recall();
        if (node.last != null && node.shown != null) {
            node.last = node.shown;
        }
        show(node, null);
    }
}
