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
        changes.forEach(change -> force(copy, change.operation(), change.stamp()));
        return copy.root().version() == tree.root().version() ? Optional.empty() : Optional.of(copy);
    }

    private static void force(Tree tree, Operation operation, Stamp stamp) {
        switch (operation) {
            case Operation.Write write -> {
                // The other member may have the guest on another node, so that its VMID is taken here.
                TreePath path = hasFile(tree, write.path(), stamp)
                        ? write.path()
                        : write.path().withSuffix(".refused");
                if (hasFile(tree, path, stamp)) {
                    tree.apply(new Operation.Write(path, write.offset(), write.data(), write.truncate()), stamp);
                }
            }
            case Operation.Rename rename when tree.find(rename.path()) == null -> {}
            default -> {
                makeDirectory(
                        tree,
                        (operation instanceof Operation.Rename rename ? rename.to() : operation.path()).parent(),
                        stamp);
                tree.apply(operation, stamp);
            }
        }
    }

    /** Creates a file if it is missing, and returns whether it exists then. */
    private static boolean hasFile(Tree tree, TreePath path, Stamp stamp) {
        force(tree, new Operation.Create(path), stamp);
        Entry entry = tree.find(path);
        return entry != null && !entry.isDirectory();
    }

    private static void makeDirectory(Tree tree, TreePath path, Stamp stamp) {
        TreePath above = TreePath.ROOT;
        for (FileName name : path.names()) {
            above = above.resolve(name);
            tree.apply(new Operation.MakeDirectory(above), stamp);
        }
    }
}
