package org.quorate.simulation.files;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.quorate.base.wire.Endian;
import org.quorate.clusterfs.tree.Change;
import org.quorate.clusterfs.tree.Entry;
import org.quorate.clusterfs.tree.TreeIndex;
import org.quorate.simulation.RunHash;

/**
 * How the trees of all nodes of a run came about: each state of a tree with the one before it. Nodes that apply the same changes to the
 * same tree go through the same points, so who has which change is a matter of ancestry.
 */
public final class TreeLineage {
    private final Map<Long, Point> announced = new HashMap<>();

    /** One state of a tree. */
    public static final class Point {
        private final @Nullable Point parent;
        private final long version;
        private final int depth;
        private final Map<Long, Point> next = new HashMap<>(2);

        private Point(@Nullable Point parent, long version) {
            this.parent = parent;
            this.version = version;
            this.depth = parent == null ? 0 : parent.depth + 1;
        }

        /** The root's version. */
        public long version() {
            return version;
        }

        /** Returns the other states that continue the state before this one. */
        List<Point> siblings() {
            return parent == null
                    ? List.of()
                    : parent.next.values().stream().filter(each -> each != this).toList();
        }

        /**
         * Returns the state after the first change on the way from an earlier state to this one; null if there was no change.
         *
         * @param earlier null for the empty tree with which a machine began
         */
        @Nullable
        Point firstChangeAfter(@Nullable Point earlier) {
            Point first = null;
            for (Point at = this; at != null && at != earlier && at.version > 1; at = at.parent) {
                first = at;
            }
            return first;
        }

        /** Whether a tree in this state has gone through {@code other}. */
        public boolean comesFrom(Point other) {
            Point at = this;
            while (at.depth > other.depth && at.parent != null) {
                at = at.parent;
            }
            return at == other;
        }

        /** The youngest state both have gone through; null if they began apart. */
        public @Nullable Point commonWith(Point other) {
            Point a = this;
            Point b = other;
            while (a != b) {
                Point deeper = a.depth >= b.depth ? a : b;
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

    /** A new tree. */
    Point origin(long version) {
        return new Point(null, version);
    }

    /** The state after one more change. */
    Point after(Point before, Change change) {
        Entry root = change.root();
        long version = root == null ? before.version : root.version();
        return before.next.computeIfAbsent(fingerprint(change), key -> new Point(before, version));
    }

    /** A member shows its index to the others: equal trees are one state, however they came about. */
    Point announced(byte[] index, Point own) {
        Point known = announced.putIfAbsent(RunHash.of(index, 0, index.length), own);
        return known == null ? own : known;
    }

    /** The state that a member showed; null if none did. */
    @Nullable
    Point find(TreeIndex index) {
        byte[] bytes = index.encode();
        return announced.get(RunHash.of(bytes, 0, bytes.length));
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
            Endian.LITTLE.putLong(bytes, at + 8, entry.indexDigest().firstWord());
            at += 16;
        }
        if (root != null) {
            Endian.LITTLE.putLong(bytes, at, root.version());
            Endian.LITTLE.putInt(bytes, at + 8, root.writer());
            Endian.LITTLE.putInt(bytes, at + 12, root.mtime());
        }
        return RunHash.of(bytes, 0, bytes.length);
    }
}
