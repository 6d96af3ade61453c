package org.quorate.simulation.files;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.quorate.base.wire.Endian;
import org.quorate.clusterfs.tree.Change;
import org.quorate.clusterfs.tree.Entry;
import org.quorate.clusterfs.tree.TreeIndex;
import org.quorate.simulation.SimulationFingerprint;

/**
 * The ancestry of the trees of all nodes in a run, which links each state of a tree to the previous one. Nodes that
 * apply the same changes to the same tree pass through the same states, so ancestry determines which node has which
 * change.
 */
public final class TreeStateAncestry {
    private final Map<Long, TreeRevision> announced = new HashMap<>();

    /** One state of a tree. */
    public static final class TreeRevision {
        private final @Nullable TreeRevision parent;
        private final long version;
        private final int depth;
        private final Map<Long, TreeRevision> next = new HashMap<>(2);

        private TreeRevision(@Nullable TreeRevision parent, long version) {
            this.parent = parent;
            this.version = version;
            this.depth = parent == null ? 0 : parent.depth + 1;
        }

        /** Returns the version of the root. */
        public long version() {
            return version;
        }

        /** Returns the other states that have the same parent as this one. */
        List<TreeRevision> siblings() {
            return parent == null
                    ? List.of()
                    : parent.next.values().stream().filter(each -> each != this).toList();
        }

        /**
         * Returns the state after the first change between an earlier state and this one, or null if there was no
         * change.
         *
         * @param earlier null for the empty tree with which a machine began
         */
        @Nullable
        TreeRevision firstChangeAfter(@Nullable TreeRevision earlier) {
            TreeRevision first = null;
            for (TreeRevision at = this; at != null && at != earlier && at.version > 1; at = at.parent) {
                first = at;
            }
            return first;
        }

        /** Returns whether a tree in this state has passed through {@code other}. */
        public boolean comesFrom(TreeRevision other) {
            TreeRevision at = this;
            while (at.depth > other.depth && at.parent != null) {
                at = at.parent;
            }
            return at == other;
        }

        /** Returns the most recent common ancestor of two states, or null if they have none. */
        public @Nullable TreeRevision commonWith(TreeRevision other) {
            TreeRevision a = this;
            TreeRevision b = other;
            while (a != b) {
                TreeRevision deeper = a.depth >= b.depth ? a : b;
                if (deeper.parent == null) {
                    return null;
                }
                if (deeper == a) {
                    a = deeper.parent;
                } else {
                    b = deeper.parent;
                }
            }
            return a;
        }
    }

    /** Returns the first state of a new tree. */
    TreeRevision origin(long version) {
        return new TreeRevision(null, version);
    }

    /** Returns the state after one more change. */
    TreeRevision after(TreeRevision before, Change change) {
        Entry root = change.root();
        long version = root == null ? before.version : root.version();
        return before.next.computeIfAbsent(fingerprint(change), key -> new TreeRevision(before, version));
    }

    /**
     * Records the index that a member sends to the others, and returns its state. Equal trees count as one state,
     * regardless of their history.
     */
    TreeRevision announced(byte[] index, TreeRevision own) {
        TreeRevision known = announced.putIfAbsent(SimulationFingerprint.of(index, 0, index.length), own);
        return known == null ? own : known;
    }

    /** Returns the state for which a member has sent this index, or null if none has. */
    @Nullable
    TreeRevision find(TreeIndex index) {
        byte[] bytes = index.encode();
        return announced.get(SimulationFingerprint.of(bytes, 0, bytes.length));
    }

    /** Covers the same fields as the entry's digest in the index, at a fraction of the cost of SHA-256. */
    private static long fingerprint(Entry entry) {
        byte[] name = entry.name().bytes();
        byte[] data = entry.hasData() ? entry.content() : new byte[0];
        return SimulationFingerprint.ofWords(
                entry.version(),
                entry.writer(),
                entry.mtime(),
                entry.size(),
                entry.type().number(),
                entry.parent(),
                SimulationFingerprint.of(name, 0, name.length),
                SimulationFingerprint.of(data, 0, data.length));
    }

    private static long fingerprint(Change change) {
        Entry root = change.root();
        int words = change.deleted().size() + 2 * change.written().size() + 2;
        byte[] bytes = new byte[8 * words];
        int at = 0;
        for (long inode : change.deleted()) {
            Endian.LITTLE.putLong(bytes, at, inode);
            at += 8;
        }
        for (Entry entry : change.written()) {
            Endian.LITTLE.putLong(bytes, at, entry.inode());
            Endian.LITTLE.putLong(bytes, at + 8, fingerprint(entry));
            at += 16;
        }
        if (root != null) {
            Endian.LITTLE.putLong(bytes, at, root.version());
            Endian.LITTLE.putInt(bytes, at + 8, root.writer());
            Endian.LITTLE.putInt(bytes, at + 12, root.mtime());
        }
        return SimulationFingerprint.of(bytes, 0, bytes.length);
    }
}
