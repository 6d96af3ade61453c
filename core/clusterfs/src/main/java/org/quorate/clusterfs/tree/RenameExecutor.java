package org.quorate.clusterfs.tree;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** Performs a rename with the checks of spec 60 §2.4.2, in their order. */
final class RenameExecutor {
    private final TreeState state;
    private final TreePath from;
    private final TreePath to;
    private final Stamp stamp;
    private final @Nullable GuestConfigPath fromGuest;
    private final @Nullable GuestConfigPath toGuest;

    RenameExecutor(TreeState state, Operation.Rename rename, Stamp stamp) {
        this.state = state;
        this.from = rename.path();
        this.to = rename.to();
        this.stamp = stamp;
        this.fromGuest = GuestConfigPath.of(from);
        this.toGuest = GuestConfigPath.of(to);
    }

    Result apply() {
        Entry entry = state.find(from);
        if (entry == null) {
            return Result.refused(Errno.ENOENT);
        }
        if (entry.inode() == Entry.ROOT_INODE) {
            return Result.refused(Errno.EACCES);
        }
        if (!entry.isDirectory() && takesOverAnotherGuest()) {
            return Result.refused(Errno.EEXIST);
        }
        if (entry.isDirectory() && from.isBelowLockDirectory()) {
            return Result.refused(Errno.EACCES);
        }
        Entry target = state.find(to);
        return target == null ? toNewName(entry) : over(entry, target);
    }

    /**
     * Returns whether the rename would take the VMID of another guest. A guest keeps its VMID when it moves between
     * nodes.
     */
    private boolean takesOverAnotherGuest() {
        return toGuest != null
                && state.guests.isTakenFor(toGuest)
                && (fromGuest == null || fromGuest.vmid() != toGuest.vmid());
    }

    private Result toNewName(Entry entry) {
        // Only a faulty sender requests an invalid name or a move into the directory itself, because the kernel rejects
        // both.
        ParentDirectoryLookup lookup = ParentDirectoryLookup.of(state, to);
        if (lookup.refusal() != null) {
            return Result.refused(lookup.refusal());
        }
        if (isWithin(lookup.directory(), entry)) {
            return Result.refused(Errno.EINVAL);
        }
        touchBoth();
        return state.table().hasChildren(entry)
                ? Result.refused(Errno.ENOTEMPTY)
                : move(entry, lookup.directory().inode(), to.base(), List.of());
    }

    private boolean isWithin(Entry place, Entry directory) {
        @Nullable Entry above = place;
        while (above != null && above.inode() != Entry.ROOT_INODE) {
            if (above.inode() == directory.inode()) {
                return true;
            }
            above = state.table().byInode(above.parent());
        }
        return false;
    }

    private Result over(Entry entry, Entry target) {
        if (state.table().hasChildren(target)) {
            return Result.refused(Errno.ENOTEMPTY);
        }
        if (target.inode() == entry.inode()) {
            return Result.OK;
        }
        if (state.table().hasChildren(entry)) {
            return Result.refused(Errno.ENOTEMPTY);
        }
        touchBoth();
        return move(entry, target.parent(), target.name(), List.of(target.inode()));
    }

    private void touchBoth() {
        state.counters.touch(from);
        state.counters.touch(to);
    }

    private Result move(Entry entry, long parent, FileName name, List<Long> replaced) {
        Entry root = state.bumped(stamp);
        Entry moved = entry.moved(parent, name).touched(root.version(), stamp.writer(), stamp.mtime());
        if (!state.commit(root, replaced, List.of(moved))) {
            return Result.refused(Errno.EIO);
        }
        if (!entry.isDirectory()) {
            if (fromGuest != null) {
                state.guests.remove(fromGuest.vmid());
            }
            if (toGuest != null) {
                state.guests.register(toGuest);
            }
        }
        return Result.OK;
    }
}
