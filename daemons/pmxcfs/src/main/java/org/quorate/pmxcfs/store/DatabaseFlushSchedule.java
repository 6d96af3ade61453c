package org.quorate.pmxcfs.store;

/**
 * Decides when logged changes are flushed to the database. It receives the time about once a second, and events in
 * between are dated to the next tick.
 *
 * <p>It serves two goals. A copy of the file should be complete, so changes are flushed once there have been none for
 * some seconds. And putting a copy back should not bring back later changes, although the write-ahead log has them. So
 * the first change after a state that may have been copied is flushed at once, which makes the copy recognizably older
 * than the file.
 *
 * <p>HA's heartbeats never end, so they start no timer. They reach the database with the next flush for another reason.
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

    /** Whether the present state is the one at startup, or one that another program has opened. */
    private boolean wasExposed = true;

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
    boolean changed(boolean isHeartbeat) {
        if (isHeartbeat && !wasExposed && lag > 0) {
            return false;
        }
        hasChanged = true;
        return lag == 0 || (mayBeCopied && !isBehind && calm == 0);
    }

    /** Records the start of a flush. No copy of the new state can exist yet. */
    void flushBegan() {
        wasExposed = false;
        hasChanged = false;
        firstChange = UNKNOWN;
        lastFlush = UNKNOWN;
        mayBeCopied = false;
    }

    /** Records the end of a flush. If it has failed, the next attempt is made by the timer. */
    void flushEnded(boolean hasSucceeded) {
        isBehind = !hasSucceeded;
    }

    /** Returns whether the last flush failed. */
    boolean isBehind() {
        return isBehind;
    }

    /** Records that another program is reading the file. */
    void opened() {
        mayBeCopied = true;
        wasExposed = true;
        calm = CALM;
    }

    boolean mayBeCopied() {
        return mayBeCopied;
    }

    /** Returns whether it is time to flush, apart from the retries of a failed flush. */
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
        return !isBehind
                && firstChange != UNKNOWN
                && (mayBeCopied || elapsed - lastChange >= QUIET || elapsed - firstChange >= lag);
    }

    /** Returns whether what has failed may be tried again now, and if so counts that as an attempt. */
    boolean takeRetry(long elapsed) {
        if (calm > 0 || elapsed < notBefore) {
            return false;
        }
        notBefore = elapsed + AGAIN_AFTER;
        return true;
    }
}
