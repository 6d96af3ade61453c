package org.quorate.clusterfs.tree;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;

/**
 * Remembers the delivered changes that this node has refused. If another member has applied them, they are all that the protocol shows
 * of its files, because a member that loses a state exchange sends only digests.
 */
public final class RefusedChanges {
    /** The oldest changes are dropped beyond this much memory, in bytes. */
    private static final long MOST_MEMORY = 8 << 20;

    private record Refused(long version, Operation operation, Stamp stamp) {
        long memory() {
            return Entry.OVERHEAD + (operation instanceof Operation.Write write ? write.data().length : 0);
        }
    }

    private final Deque<Refused> changes = new ArrayDeque<>();
    private long memory;

    /** Adds a change that was refused at this version of the tree, unless it could not have stored anything. */
    public void add(long version, Operation operation, Stamp stamp) {
        if (operation instanceof Operation.Delete
                || operation instanceof Operation.SetMtime
                || operation.path().isBelowLockDirectory()
                || (operation instanceof Operation.Write write && FileContentWriter.exceedsLimit(write))) {
            return;
        }
        changes.add(new Refused(version, operation, stamp));
        memory += changes.getLast().memory();
        while (memory > MOST_MEMORY) {
            memory -= changes.remove().memory();
        }
    }

    public void dropBefore(long version) {
        while (!changes.isEmpty() && changes.getFirst().version() < version) {
            memory -= changes.remove().memory();
        }
    }

    /** Returns a copy of the tree in which the changes were applied after all, or empty if none of them has an effect. */
    public Optional<Tree> appliedTo(Tree tree) {
        Tree copy = tree.scratchCopy();
        long version = tree.root().version();
        changes.forEach(change -> force(copy, change.operation(), change.stamp(), version));
        return copy.root().version() == version ? Optional.empty() : Optional.of(copy);
    }

    private static void force(Tree tree, Operation operation, Stamp stamp, long lastOwnInode) {
        TreePath path = operation.path();
        if (operation instanceof Operation.Write write) {
            // The other member may have the guest on another node, so that its VMID is taken here.
            TreePath file = hasFile(tree, path, stamp) ? path : path.withSuffix(".refused");
            if (hasFile(tree, file, stamp)) {
                tree.apply(new Operation.Write(file, write.offset(), write.data(), write.truncate()), stamp);
            }
        } else if (operation instanceof Operation.Rename rename) {
            // An entry of the winner stays where it is. Its content is not lost, and a restore would delete what the
            // copy lacks.
            Entry source = tree.find(path);
            if (source != null && source.inode() > lastOwnInode) {
                applyWithParents(tree, rename, rename.to(), stamp);
            }
        } else {
            applyWithParents(tree, operation, path, stamp);
        }
    }

    /** Creates a file if it is missing, and returns whether it exists then. */
    private static boolean hasFile(Tree tree, TreePath path, Stamp stamp) {
        applyWithParents(tree, new Operation.Create(path), path, stamp);
        Entry entry = tree.find(path);
        return entry != null && !entry.isDirectory();
    }

    private static void applyWithParents(Tree tree, Operation operation, TreePath target, Stamp stamp) {
        TreePath above = TreePath.ROOT;
        for (FileName name : target.parent().names()) {
            above = above.resolve(name);
            tree.apply(new Operation.MakeDirectory(above), stamp);
        }
        tree.apply(operation, stamp);
    }
}
