package org.quorate.clusterfs.tree;

/** The Linux error numbers that the file system returns. */
public enum Errno {
    EPERM(1),
    ENOENT(2),
    EIO(5),
    EACCES(13),
    EBUSY(16),
    EEXIST(17),
    ENOTDIR(20),
    EISDIR(21),
    EINVAL(22),
    EFBIG(27),
    ENOSPC(28),
    ENAMETOOLONG(36),
    ENOSYS(38),
    ENOTEMPTY(39);

    private final int number;

    Errno(int number) {
        this.number = number;
    }

    /** Returns the positive error number. */
    public int number() {
        return number;
    }
}
