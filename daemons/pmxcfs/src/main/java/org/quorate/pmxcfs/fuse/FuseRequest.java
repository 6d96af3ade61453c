package org.quorate.pmxcfs.fuse;

import java.util.Arrays;
import org.quorate.base.wire.Endian;

/**
 * A FUSE request from the kernel. Numbers and layouts are those of linux/fuse.h, version 7.31. Offsets are relative to
 * the end of the header.
 */
final class FuseRequest {
    static final int LOOKUP = 1;
    static final int FORGET = 2;
    static final int GETATTR = 3;
    static final int SETATTR = 4;
    static final int READLINK = 5;
    static final int MKNOD = 8;
    static final int MKDIR = 9;
    static final int UNLINK = 10;
    static final int RMDIR = 11;
    static final int RENAME = 12;
    static final int OPEN = 14;
    static final int READ = 15;
    static final int WRITE = 16;
    static final int STATFS = 17;
    static final int RELEASE = 18;
    static final int FSYNC = 20;
    static final int INIT = 26;
    static final int OPENDIR = 27;
    static final int READDIR = 28;
    static final int RELEASEDIR = 29;
    static final int FSYNCDIR = 30;
    static final int CREATE = 35;
    static final int BATCH_FORGET = 42;

    private static final int HEADER_BYTES = 40;
    private static final int READ_LOCKOWNER = 2;

    private final byte[] bytes;

    FuseRequest(byte[] bytes) {
        this.bytes = bytes;
    }

    int opcode() {
        return Endian.LITTLE.getInt(bytes, 4);
    }

    /** Returns whether the reply usually has to wait for the cluster or the disk. */
    boolean awaitsCommit() {
        return switch (opcode()) {
            case SETATTR, MKNOD, MKDIR, UNLINK, RMDIR, RENAME, WRITE, CREATE, FSYNC, FSYNCDIR -> true;
            default -> false;
        };
    }

    /** Returns the ID that the reply must carry. */
    long unique() {
        return Endian.LITTLE.getLong(bytes, 8);
    }

    long node() {
        return Endian.LITTLE.getLong(bytes, 16);
    }

    /** Returns the ID of the calling thread, or 0 if it is outside the PID namespace of this process. */
    int caller() {
        return Endian.LITTLE.getInt(bytes, 32);
    }

    int intAt(int offset) {
        return Endian.LITTLE.getInt(bytes, HEADER_BYTES + offset);
    }

    long longAt(int offset) {
        return Endian.LITTLE.getLong(bytes, HEADER_BYTES + offset);
    }

    byte[] bytesAt(int offset, int count) {
        return Arrays.copyOfRange(bytes, HEADER_BYTES + offset, HEADER_BYTES + offset + count);
    }

    /** Returns the NUL-terminated name at an offset, without the NUL. */
    byte[] nameAt(int offset) {
        int length = 0;
        while (bytes[HEADER_BYTES + offset + length] != 0) {
            length++;
        }
        return bytesAt(offset, length);
    }

    /** Returns the file handle of a read, write, listing or release. */
    long handle() {
        return longAt(0);
    }

    /** Returns the offset of a read, write or listing. */
    long offset() {
        return longAt(8);
    }

    /** Returns the size of a read, write or listing. */
    int size() {
        return intAt(16);
    }

    /**
     * Returns whether a read fills the kernel's pages, which stay locked until it is answered. A direct read names its
     * lock owner instead.
     */
    boolean fillsPages() {
        return (intAt(20) & READ_LOCKOWNER) == 0;
    }
}
