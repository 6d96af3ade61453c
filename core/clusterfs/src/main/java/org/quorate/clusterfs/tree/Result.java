package org.quorate.clusterfs.tree;

import org.jspecify.annotations.Nullable;

/**
 * The result of an operation, as its caller receives it.
 *
 * @param errno the error, or null on success
 * @param count the number of bytes written; 0 for anything but a write
 */
public record Result(@Nullable Errno errno, int count) {
    public static final Result OK = new Result(null, 0);

    public static Result written(int count) {
        return new Result(null, count);
    }

    public static Result refused(Errno errno) {
        return new Result(errno, 0);
    }

    /**
     * Returns this result of a later step for a caller whose earlier step has changed the tree. EBUSY and EACCES would tell that
     * caller that nothing has changed.
     */
    public Result afterEarlierChange() {
        return errno == Errno.EBUSY || errno == Errno.EACCES ? refused(Errno.EIO) : this;
    }

    public boolean isOk() {
        return errno == null;
    }
}
