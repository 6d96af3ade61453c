package org.quorate.pmxcfs.store;

/**
 * Decides when logged changes are flushed to the database. It receives the time about once a second, and events in
 * between are dated to the next tick.
 *
 * <p>It serves two goals. A copy of the file should be complete, so changes are flushed once there have been none for
 * some seconds. And putting a copy back should not bring back later changes, although the write-ahead log has them. So
 * the first change after a state that may have been copied is flushed at once, which makes the copy recognizably older
 * than the file.
 */
final class DatabaseFlushSchedule {
    /** The number of seconds without a change after which the database is flushed. */
    static final long QUIET = 5;

    /** The number of seconds between a failed attempt and the next. */
    static final long AGAIN_AFTER = 5;

    /** The number of seconds after which the file may have been copied unnoticed, for example from a disk snapshot. */
    private static final long COPIED_AFTER = 60;

    /**
     * The number of ticks without writes after another program has opened the file. An SQLite program that runs into a
     * transaction fails with "database is locked".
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
     * Creates the schedule for a file that is up to date.
     *
     * @param lag the longest delay after the first unflushed change, in seconds; 0 to flush each change at once
     */
    DatabaseFlushSchedule(long lag) {
        this.lag = lag;
    }

    /** Records an unflushed change, and returns whether it should be flushed before it is acknowledged. */
    boolean changed() {
        hasChanged = true;
        return lag == 0 || (mayBeCopied && !isBehind && calm == 0);
    }

    /** Records a flush. No copy of the new state can exist yet. */
    void flushed() {
        isBehind = false;
        hasChanged = false;
        firstChange = UNKNOWN;
        lastFlush = UNKNOWN;
        mayBeCopied = false;
    }

    /** Records a failed flush. The next attempt is made by the timer. */
    void failed() {
        isBehind = true;
    }

    /** Returns whether the last flush failed. */
    boolean isBehind() {
        return isBehind;
    }

    /** Records that another program is reading the file. */
    void opened() {
        mayBeCopied = true;
        calm = CALM;
    }

    boolean mayBeCopied() {
        return mayBeCopied;
    }

    /** Returns whether it is time to flush. */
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

    /** Returns whether enough time has passed since the last failed attempt. */
    boolean mayTry(long elapsed) {
        return elapsed >= notBefore;
    }

    /** Records an attempt, whatever its outcome. */
    void tried(long elapsed) {
        notBefore = elapsed + AGAIN_AFTER;
    }
}
