package org.quorate.diagnosis.requirement;

import java.math.BigInteger;
import java.util.stream.Stream;
import org.quorate.diagnosis.fact.DiskFacts;

/** Decides from the output of {@code stat} whether a service can still write to a file system. */
public final class FileSystemSpace {
    /** Prints the figures of the file system whose path is appended. */
    public static final String COMMAND = "stat -f -c '%S %b %f %a %c %d' -- ";

    private static final long FULL_BYTES = 1L << 20;

    private FileSystemSpace() {}

    /**
     * Returns whether less than 1 MiB and less than 2 % are free, or no inode is.
     *
     * @param line the output of {@link #COMMAND}
     * @param mayUseReserve whether the blocks that are reserved for root count as free
     */
    public static boolean isFull(String line, boolean mayUseReserve) {
        // The figures are unsigned, and some file systems give the largest for "unlimited".
        long[] figures = Stream.of(line.strip().split(" "))
                .mapToLong(word -> new BigInteger(word).longValue())
                .toArray();
        long blockBytes = figures[0];
        long totalBytes = blockBytes * figures[1];
        long freeBytes = blockBytes * figures[mayUseReserve ? 2 : 3];
        long totalInodes = figures[4];
        long freeInodes = figures[5];
        DiskFacts disk = new DiskFacts("", "", freeBytes, totalBytes, false, -1, freeInodes, totalInodes, "");
        return (disk.isLowOnSpace() && freeBytes < FULL_BYTES) || (disk.isLowOnInodes() && freeInodes == 0);
    }
}
