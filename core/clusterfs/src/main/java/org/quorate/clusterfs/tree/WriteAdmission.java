package org.quorate.clusterfs.tree;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Checks a caller's request before it is sent to the group, and either answers it at once or decides what to send (spec
 * 60 §4.7).
 *
 * <p>It handles locally the requests that would harm pmxcfs up to 9.1.6: a rename onto itself, an impossible rename over an
 * empty directory, and growing an empty file by truncate (docs/reference/differences.md 15). Its view may be out of
 * date by the time the group delivers the message, but every node still arrives at the same tree.
 */
public final class WriteAdmission {
    /** Either an immediate answer or operations to send. */
    public sealed interface Decision {}

    /** An immediate answer for the caller; nothing is sent. */
    public record Answer(Result result) implements Decision {}

    /**
     * The operations to send, in this order.
     *
     * @param ahead the operations that are sent without waiting for their results
     * @param awaited the operation whose result the caller gets; for a truncate, any byte count stands for 0
     */
    public record Send(List<Operation> ahead, Operation awaited) implements Decision {}

    private final Tree tree;

    public WriteAdmission(Tree tree) {
        this.tree = tree;
    }

    /**
     * Decides how to handle an operation.
     *
     * @param quorate whether the node's partition may write
     * @param localSeconds this node's monotonic clock
     */
    public Decision decide(Operation operation, boolean quorate, long localSeconds) {
        if (tree.hasFailed()) {
            return refused(Errno.EIO);
        }
        if (!quorate) {
            return refused(Errno.EACCES);
        }
        Errno lack = lackOfRoom(operation);
        if (lack != null) {
            return refused(lack);
        }
        return switch (operation) {
            case Operation.Rename rename -> decideRename(rename);
            case Operation.Write write -> send(write.filling(tree));
            case Operation.SetMtime change -> decideMtime(change, localSeconds);
            default -> send(operation);
        };
    }

    /**
     * Returns the error if there is no space for what the operation adds, or null. A tree that exceeds a limit may
     * change but not grow.
     */
    private @Nullable Errno lackOfRoom(Operation operation) {
        return switch (operation) {
            case Operation.Create create -> lackOfRoomForEntry(create.path());
            case Operation.MakeDirectory mkdir -> lackOfRoomForEntry(mkdir.path());
            case Operation.Rename rename -> isTooLong(rename.to()) ? Errno.ENAMETOOLONG : null;
            case Operation.Write write -> {
                Entry file = FileContentWriter.exceedsLimit(write) ? null : tree.find(write.path());
                long growth = file == null || file.isDirectory()
                        ? 0
                        : FileContentWriter.sizeAfter(file, write) - (long) file.size();
                yield growth > 0 && tree.usage().bytes() + growth > Usage.BYTES ? Errno.ENOSPC : null;
            }
            default -> null;
        };
    }

    private @Nullable Errno lackOfRoomForEntry(TreePath path) {
        if (isTooLong(path)) {
            return Errno.ENAMETOOLONG;
        }
        return tree.usage().freeEntries() == 0 && tree.find(path) == null ? Errno.ENOSPC : null;
    }

    private static boolean isTooLong(TreePath path) {
        return path.raw().length() > Usage.LONGEST_PATH || path.base().length() > Usage.MOST_NAME_BYTES;
    }

    private static Decision send(Operation operation) {
        return new Send(List.of(), operation);
    }

    private static Decision refused(Errno errno) {
        return new Answer(Result.refused(errno));
    }

    private Decision decideRename(Operation.Rename rename) {
        Entry from = tree.find(rename.path());
        Entry to = tree.find(rename.to());
        if (from == null && rename.path().names().equals(rename.to().names())) {
            // The entry may exist by the time of the delivery, and a rename onto itself would then remove it.
            return refused(Errno.ENOENT);
        }
        if (from != null && to != null) {
            if (from.inode() == to.inode()) {
                return new Answer(Result.OK);
            }
            if (tree.table().hasChildren(from)) {
                return refused(Errno.ENOTEMPTY);
            }
        }
        return send(rename);
    }

    private Decision decideMtime(Operation.SetMtime change, long localSeconds) {
        Entry lock = tree.unlockable(change);
        if (lock == null) {
            return send(change);
        }
        if (tree.isFutileUnlock(change, lock, localSeconds)) {
            // Each standby HA manager asks in every round, and every member would write the request to its commit log.
            return refused(Errno.EACCES);
        }
        return new Send(List.of(new Operation.UnlockRequest(change.path(), lock.lockChecksum())), change);
    }
}
