package org.quorate.pmxcfs.store;

/**
 * When the data base is brought up to date. It is told the time about once a second; what happens in between counts from the next
 * time.
 *
 * <p>Two wishes are behind it. Who copies the file wants everything in it: so it gets its changes when nothing has come for some
 * seconds. And who puts a copy back wants nothing of what came after it, though the journal has that: so the first change after a
 * state that somebody may have copied goes into the file at once, and the copy is known to be older than the file was.
 */
final class FlushSchedule {
    /** Seconds without a change after which the data base gets what it lacks. */
    static final long QUIET = 5;

    /** Seconds from a failed attempt to the next. */
    static final long AGAIN_AFTER = 5;

    /** Seconds after which somebody may have copied the file unseen: from a snapshot of its disk, for example. */
    private static final long COPIED_AFTER = 60;

    /**
     * How many times of the clock nothing is written after somebody has opened the file: a program of SQLite's that comes upon a
     * transaction ends with "database is locked".
     */
    private static final int CALM = 2;

    private static final long UNKNOWN = -1;

    private final long lag;
    private boolean mayBeCopied = true;
    private int calm;
    private boolean isBehind;
    private boolean hasChanged;
    private long firstChange = UNKNOWN;
    private long lastChange = UNKNOWN;
    private long lastFlush = UNKNOWN;
    private long notBefore = Long.MIN_VALUE;

    /**
     * A schedule for a file that is up to date.
     *
     * @param lag seconds from the first change that the data base lacks; 0 for each change at once
     */
    FlushSchedule(long lag) {
        this.lag = lag;
    }

    /** The data base lacks a change; returns whether it should get it before anybody hears of that. */
    boolean changed() {
        hasChanged = true;
        return lag == 0 || (mayBeCopied && !isBehind && calm == 0);
    }

    /** The data base has everything; nobody can have a copy of it yet. */
    void flushed() {
        isBehind = false;
        hasChanged = false;
        firstChange = UNKNOWN;
        lastFlush = UNKNOWN;
        mayBeCopied = false;
    }

    /** An attempt has failed: the next one is made by the clock. */
    void failed() {
        isBehind = true;
    }

    /** Whether the data base could not be written. */
    boolean isBehind() {
        return isBehind;
    }

    /** Somebody reads the file. */
    void opened() {
        mayBeCopied = true;
        calm = CALM;
    }

    boolean mayBeCopied() {
        return mayBeCopied;
    }

    /** Whether it is time to write. */
    boolean isDue(long elapsed) {
        if (lastFlush == UNKNOWN) {
            lastFlush = elapsed;
        }
        mayBeCopied |= elapsed - lastFlush >= COPIED_AFTER;
        if (hasChanged) {
            hasChanged = false;
            lastChange = elapsed;
            firstChange = firstChange == UNKNOWN ? elapsed : firstChange;
        }
        if (calm > 0) {
            calm--;
            return false;
        }
        return firstChange != UNKNOWN
                && (mayBeCopied || elapsed - lastChange >= QUIET || elapsed - firstChange >= lag)
                && mayTry(elapsed);
    }

    /** Whether the last attempt that failed is long enough ago. */
    boolean mayTry(long elapsed) {
        return elapsed >= notBefore;
    }

    /** There was an attempt, whatever came of it. */
    void tried(long elapsed) {
        notBefore = elapsed + AGAIN_AFTER;
    }
}
