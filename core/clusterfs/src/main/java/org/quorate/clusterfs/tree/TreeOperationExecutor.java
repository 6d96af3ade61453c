package org.quorate.clusterfs.tree;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Applies operations with their checks in pmxcfs's order, which determines the error that a caller gets (spec 60 §2.4).
 */
final class TreeOperationExecutor {
    private final TreeState state;

    TreeOperationExecutor(TreeState state) {
        this.state = state;
    }

    Result apply(Operation operation, Stamp stamp) {
        return switch (operation) {
            case Operation.MakeDirectory mkdir -> makeDirectory(mkdir.path(), stamp);
            case Operation.Create create -> create(create.path(), stamp);
            case Operation.Write write -> write(write, stamp);
            case Operation.SetMtime change -> setMtime(change, stamp);
            case Operation.Rename rename -> new RenameExecutor(state, rename, stamp).apply();
            case Operation.Delete delete -> delete(delete.path(), stamp);
            case Operation.Unlock unlock -> {
                if (isLock(unlock.path(), unlock.checksum())) {
                    delete(unlock.path(), stamp);
                }
                yield Result.OK;
            }
            case Operation.UnlockRequest request -> Result.OK;
        };
    }

    /**
     * Returns the lock directory if this change is an unlock request, or null. An unlock request sets mtime 0 on a
     * directory anywhere below {@code priv/lock}.
     */
    @Nullable
    Entry unlockable(Operation.SetMtime change) {
        Entry entry = change.mtime() == 0 && change.path().isBelowLockDirectory() ? state.find(change.path()) : null;
        return entry != null && entry.isDirectory() ? entry : null;
    }

    boolean mayUnlock(TreePath path, Checksum checksum, long localSeconds) {
        return isLock(path, checksum) && state.locks.isExpired(path, checksum, localSeconds);
    }

    private boolean isLock(TreePath path, Checksum checksum) {
        Entry entry = path.isBelowLockDirectory() ? state.find(path) : null;
        return entry != null && entry.isDirectory() && entry.lockChecksum().equals(checksum);
    }

    private Result makeDirectory(TreePath path, Stamp stamp) {
        ParentDirectoryLookup lookup = ParentDirectoryLookup.of(state, path);
        if (lookup.refusal() != null) {
            return Result.refused(lookup.refusal());
        }
        if (state.find(path) != null) {
            return Result.refused(Errno.EEXIST);
        }
        Entry root = state.bumped(stamp);
        Entry directory = Entry.directory(
                root.version(), lookup.directory().inode(), root.version(), stamp.writer(), stamp.mtime(), path.base());
        if (!state.commit(root, List.of(), List.of(directory))) {
            return Result.refused(Errno.EIO);
        }
        if (path.isInLockDirectory()) {
            state.locks.register(path, directory.lockChecksum(), stamp.localSeconds());
        }
        return Result.OK;
    }

    private Result create(TreePath path, Stamp stamp) {
        GuestConfigPath guest = GuestConfigPath.of(path);
        ParentDirectoryLookup lookup = ParentDirectoryLookup.ofFile(state, path, guest);
        if (lookup.refusal() != null) {
            return Result.refused(lookup.refusal());
        }
        Entry existing = state.find(path);
        if (existing != null) {
            return Result.refused(existing.isDirectory() ? Errno.ENOTDIR : Errno.EEXIST);
        }
        Entry root = state.bumped(stamp);
        Entry file = Entry.file(
                root.version(),
                lookup.directory().inode(),
                root.version(),
                stamp.writer(),
                stamp.mtime(),
                path.base(),
                new byte[0]);
        return commitFile(path, guest, root, file) ? Result.OK : Result.refused(Errno.EIO);
    }

    private Result write(Operation.Write write, Stamp stamp) {
        if (FileContentWriter.exceedsLimit(write)) {
            return Result.refused(Errno.EFBIG);
        }
        TreePath path = write.path();
        GuestConfigPath guest = GuestConfigPath.of(path);
        ParentDirectoryLookup lookup = ParentDirectoryLookup.ofFile(state, path, guest);
        if (lookup.refusal() != null) {
            return Result.refused(lookup.refusal());
        }
        Entry old = state.find(path);
        if (old == null) {
            return Result.refused(Errno.ENOENT);
        }
        if (old.isDirectory()) {
            return Result.refused(Errno.ENOTDIR);
        }
        Entry root = state.bumped(stamp);
        Entry file = FileContentWriter.write(old, write).touched(root.version(), stamp.writer(), stamp.mtime());
        return commitFile(path, guest, root, file) ? Result.written(write.data().length) : Result.refused(Errno.EIO);
    }

    private boolean commitFile(TreePath path, @Nullable GuestConfigPath guest, Entry root, Entry file) {
        if (!state.commit(root, List.of(), List.of(file))) {
            return false;
        }
        state.counters.touch(path);
        if (guest != null) {
            state.guests.register(guest);
        }
        return true;
    }

    private Result setMtime(Operation.SetMtime change, Stamp stamp) {
        TreePath path = change.path();
        ParentDirectoryLookup lookup = ParentDirectoryLookup.of(state, path);
        if (lookup.refusal() != null) {
            return Result.refused(lookup.refusal());
        }
        Entry old = state.find(path);
        if (old == null) {
            return Result.refused(Errno.ENOENT);
        }
        boolean isLock = path.isInLockDirectory() && old.isDirectory();
        if (isLock && (Integer.compareUnsigned(change.mtime(), old.mtime()) < 0 || stamp.writer() != old.writer())) {
            return Result.refused(Errno.EACCES);
        }
        // The root also gets the mtime that was set, as if the change had been made at that time.
        Entry root = state.bumped(new Stamp(stamp.writer(), change.mtime(), stamp.localSeconds()));
        Entry entry = old.touched(root.version(), stamp.writer(), change.mtime());
        if (!state.commit(root, List.of(), List.of(entry))) {
            return Result.refused(Errno.EIO);
        }
        state.counters.touch(path);
        if (isLock) {
            state.locks.renew(path, entry.lockChecksum(), stamp.localSeconds());
        }
        return Result.OK;
    }

    Result delete(TreePath path, Stamp stamp) {
        Entry entry = state.find(path);
        if (entry == null) {
            return Result.refused(Errno.ENOENT);
        }
        if (entry.inode() == Entry.ROOT_INODE) {
            return Result.refused(Errno.EACCES);
        }
        if (state.table().hasChildren(entry)) {
            return Result.refused(Errno.ENOTEMPTY);
        }
        if (!state.commit(state.bumped(stamp), List.of(entry.inode()), List.of())) {
            return Result.refused(Errno.EIO);
        }
        state.locks.remove(path);
        state.counters.touch(path);
        GuestConfigPath guest = GuestConfigPath.of(path);
        if (guest != null) {
            state.guests.remove(guest.vmid());
        }
        return Result.OK;
    }
}
