package org.quorate.ha.fake;

/** Counts what one daemon asks of the file system, in its rounds and between them. */
public final class FileTraffic {
    public int rounds;
    public int reads;

    /** The reads of an lrm_status, which count as {@link #reads} too. */
    public int reportReads;

    public int stats;
    public int writes;

    /** The requests that need quorum: writes, renames, and changes of locks. */
    public int changes;

    @Override
    public String toString() {
        return "%d rounds, %d reads (%d of reports), %d stats, %d changes (%d writes)"
                .formatted(rounds, reads, reportReads, stats, changes, writes);
    }
}
